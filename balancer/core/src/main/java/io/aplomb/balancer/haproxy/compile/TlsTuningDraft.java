package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.TlsTuning;
import java.util.List;
import java.util.function.BiConsumer;

/** Mutable {@code tune.ssl.*} settings (manual 3.2). */
final class TlsTuningDraft {

    /** RFC 8446 section 4.6.1: seven days. */
    private static final long MAX_LIFETIME_MS = 604_800_000;

    private int cachedSessions = TlsTuning.DEFAULT.cachedSessions();
    private long lifetimeMs;
    private int recordBytes;
    private long idleMs = 1_000;
    private int hardRecordBytes;
    private int captureBytes;
    private boolean keyLog;
    private int generated = TlsTuning.DEFAULT.generatedCertificates();

    static void register(Registry<GlobalDraft> registry) {
        number(registry, "cachesize", (draft, value) -> draft.cachedSessions = value);
        number(registry, "maxrecord", (draft, value) -> draft.recordBytes = value);
        number(registry, "hard-maxrecord", (draft, value) -> draft.hardRecordBytes = value);
        number(registry, "capture-buffer-size", (draft, value) -> draft.captureBytes = value);
        number(registry, "capture-cipherlist-size", (draft, value) -> draft.captureBytes = value);
        number(registry, "ssl-ctx-cache-size", (draft, value) -> draft.generated = value);
        registry.on(
                "tune.idletimer",
                (line, global) -> global.tlsTuning.idleMs = line.timeMs("a time"));
        registry.on(
                "tune.ssl.lifetime",
                (line, global) -> global.tlsTuning.lifetimeMs = line.timeInSecondsMs("a time"));
        registry.on(
                "tune.ssl.keylog",
                (line, global) ->
                        global.tlsTuning.keyLog =
                                line.oneOf("state", List.of("on", "off")).equals("on"));
    }

    private static void number(
            Registry<GlobalDraft> registry, String name, BiConsumer<TlsTuningDraft, Integer> keep) {
        registry.on(
                "tune.ssl." + name,
                (line, global) -> {
                    keep.accept(global.tlsTuning, line.integer("a number", 0, Integer.MAX_VALUE));
                    line.end();
                });
    }

    TlsTuning build() {
        return new TlsTuning(
                cachedSessions,
                lifetimeMs == 0
                        ? TlsTuning.DEFAULT.sessionLifetimeMs()
                        : Math.min(lifetimeMs, MAX_LIFETIME_MS),
                hardRecordBytes,
                recordBytes == 0 ? null : new TlsTuning.SmallRecords(recordBytes, idleMs),
                captureBytes,
                keyLog,
                generated);
    }
}
