package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.GlobalSettings.Http2;
import java.util.function.Function;

/**
 * The settings of HTTP/2 that can be given for clients, for servers, or for both. 0 is "not set".
 */
final class Http2SideDraft {
    private int initialWindowBytes;
    private int maxConcurrentStreams;
    private int glitchesThreshold;

    /** Registers the keywords that begin with a prefix. */
    static void register(
            Registry<GlobalDraft> registry,
            String prefix,
            Function<GlobalDraft, Http2SideDraft> side) {
        registry.on(
                prefix + "initial-window-size",
                (line, global) ->
                        side.apply(global).initialWindowBytes =
                                line.integer("a size", 0, Integer.MAX_VALUE));
        registry.on(
                prefix + "max-concurrent-streams",
                (line, global) ->
                        side.apply(global).maxConcurrentStreams =
                                line.integer("a number of streams", 1, Integer.MAX_VALUE));
    }

    /** The same for clients or for servers, which have one more. */
    static void registerSide(
            Registry<GlobalDraft> registry,
            String prefix,
            Function<GlobalDraft, Http2SideDraft> side) {
        register(registry, prefix, side);
        registry.on(
                prefix + "glitches-threshold",
                (line, global) ->
                        side.apply(global).glitchesThreshold =
                                line.integer("a number of errors", 0, Integer.MAX_VALUE));
    }

    /** What is set here, and the rest as it is there. */
    Http2.Side over(Http2.Side defaults) {
        return new Http2.Side(
                initialWindowBytes > 0 ? initialWindowBytes : defaults.initialWindowBytes(),
                maxConcurrentStreams > 0 ? maxConcurrentStreams : defaults.maxConcurrentStreams(),
                glitchesThreshold);
    }
}
