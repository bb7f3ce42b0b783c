package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.facts.VariableScope;

/**
 * Handlers for the {@code tune.*} settings in {@code global} that affect behaviour (manual 3.2).
 */
final class TuneDirectives {

    private static final int MAX_BUFFER_BYTES = 1 << 28;
    private static final int MAX_CACHE_ENTRIES = 1 << 24;
    private static final int MAX_HEADERS = 32_767;
    private static final int MAX_STICK_COUNTERS = 100;
    private static final int MAX_HEADER_TABLE_BYTES = 65_535;
    private static final int MIN_FRAME_BYTES = 16_384;
    private static final int MAX_FRAME_BYTES = 16_777_215;

    void register(Registry<GlobalDraft> registry) {
        registry.on(
                "tune.bufsize",
                (line, global) -> global.bufferSizeBytes = line.size("a size", MAX_BUFFER_BYTES));
        registry.on(
                "tune.maxrewrite",
                (line, global) -> {
                    global.maxRewriteBytes = line.size("a size", MAX_BUFFER_BYTES);
                    global.boundsRewrites = true;
                });
        registry.on(
                "tune.http.maxhdr",
                (line, global) ->
                        global.maxHeaders = line.integer("a number of headers", 1, MAX_HEADERS));
        registry.on(
                "tune.http.cookielen",
                (line, global) ->
                        global.cookieLength = line.integer("a length", 1, MAX_BUFFER_BYTES));
        registry.on(
                "tune.http.logurilen",
                (line, global) ->
                        global.logUriBytes = line.integer("a length", 0, MAX_BUFFER_BYTES) + 1);
        registry.on(
                "tune.stick-counters",
                (line, global) ->
                        global.stickCounters =
                                line.integer("a number of counters", 1, MAX_STICK_COUNTERS));
        registry.on(
                "max-spread-checks",
                (line, global) -> global.maxSpreadChecksMs = line.timeMs("a time"));
        registry.on("pp2-never-send-local", (line, global) -> global.neverSendLocal = true);
        variables(registry);
        http2(registry);
    }

    /** Registers the HTTP/2 settings, with the bounds of RFC 9113 section 6.5.2. */
    private static void http2(Registry<GlobalDraft> registry) {
        registry.on(
                "h2-workaround-bogus-websocket-clients",
                (line, global) -> global.offersWebSocket = false);
        registry.on(
                "tune.h2.header-table-size",
                (line, global) ->
                        global.headerTableBytes =
                                line.integer("a size", 0, MAX_HEADER_TABLE_BYTES));
        Http2SideDraft.register(registry, "tune.h2.", global -> global.http2);
        Http2SideDraft.registerSide(registry, "tune.h2.fe.", global -> global.http2Frontend);
        Http2SideDraft.registerSide(registry, "tune.h2.be.", global -> global.http2Backend);
        registry.on(
                "tune.h2.fe.max-total-streams",
                (line, global) ->
                        global.maxTotalStreams =
                                line.integer("a number of streams", 0, Integer.MAX_VALUE));
        registry.on(
                "tune.h2.max-frame-size",
                (line, global) ->
                        global.maxFrameBytes =
                                line.integer("a size", MIN_FRAME_BYTES, MAX_FRAME_BYTES));
    }

    private static void variables(Registry<GlobalDraft> registry) {
        registry.on(
                "tune.vars.global-max-size",
                (line, global) -> global.variableBytes = line.size("a size", Integer.MAX_VALUE));
        scope(registry, "proc", VariableScope.PROC);
        scope(registry, "sess", VariableScope.SESS);
        scope(registry, "txn", VariableScope.TXN);
        scope(registry, "reqres", VariableScope.REQ, VariableScope.RES);
        scope(registry, "check", VariableScope.CHECK);
    }

    private static void scope(
            Registry<GlobalDraft> registry, String token, VariableScope... scopes) {
        registry.on(
                "tune.vars." + token + "-max-size",
                (line, global) -> {
                    int bytes = line.size("a size", Integer.MAX_VALUE);
                    for (VariableScope scope : scopes) {
                        global.scopeBytes.put(scope, bytes);
                    }
                });
    }

    static void registerPatterns(Registry<GlobalDraft> registry, LoadContext load) {
        registry.on(
                "tune.pattern.cache-size",
                (line, _) ->
                        load.expressions()
                                .patterns()
                                .cacheSize(
                                        line.integer("a number of entries", 0, MAX_CACHE_ENTRIES)));
    }
}
