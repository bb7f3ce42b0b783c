package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.GlobalSettings.Http2;
import java.util.function.Function;

/** Mutable HTTP/2 settings for the client side, the server side or both. Zero means not set. */
final class Http2SideDraft {
    private int initialWindowBytes;
    private int maxConcurrentStreams;
    private int glitchesThreshold;

    /** Registers the keywords under a prefix. */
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

    /** Registers the keywords for one side, which also has {@code glitches-threshold}. */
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

    /** Returns these settings, with unset ones taken from the defaults. */
    Http2.Side over(Http2.Side defaults) {
        return new Http2.Side(
                initialWindowBytes > 0 ? initialWindowBytes : defaults.initialWindowBytes(),
                maxConcurrentStreams > 0 ? maxConcurrentStreams : defaults.maxConcurrentStreams(),
                glitchesThreshold);
    }
}
