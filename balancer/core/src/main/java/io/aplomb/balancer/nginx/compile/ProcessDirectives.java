package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.stream.Stream;

/** Translator of the directives that concern the whole process to lines of {@code global}. */
final class ProcessDirectives {
    /** nginx's limit, as {@code tune.http.maxhdr} counts it: with the request line. */
    private static final int MAX_HEAD_LINES = 1_001;

    /** By nginx's manual, a megabyte of a shared cache holds about 4,000 sessions. */
    private static final int SESSION_BYTES = 256;

    private static final int BUILTIN_SESSIONS = 20_480;
    private static final int MAX_RECORD_BYTES = 16 << 10;
    private static final int DEFAULT_STREAMS = 128;

    private ProcessDirectives() {}

    /**
     * Writes the lines.
     *
     * @param directory the base of relative paths
     */
    static void write(Level main, String directory, SectionDraft global, NginxDiagnostics findings)
            throws InvalidLineException {
        for (Directive line : main.own()) {
            ConfigToken at = line.name();
            switch (at.text()) {
                case "user" -> {
                    global.add(at, "user", line.text(0));
                    line.arguments().stream()
                            .skip(1)
                            .forEach(group -> global.add(at, "group", group.text()));
                }
                case "pid" ->
                        global.add(
                                at,
                                "pidfile",
                                (line.text(0).startsWith("/") ? "" : directory) + line.text(0));
                case "worker_shutdown_timeout" ->
                        global.add(
                                at,
                                "hard-stop-after",
                                Quantities.timeMs(line.at(0), findings) + "ms");
                default -> {}
            }
        }
        ConfigToken first = main.own().getFirst().name();
        if (main.isOn("daemon", false)) {
            global.add(first, "daemon");
        }
        global.add(first, "tune.http.maxhdr", "" + MAX_HEAD_LINES);
        global.add(first, "tune.http.logurilen", "65535");
        int level = 0;
        for (Directive line : everywhere(main.own(), "gzip_comp_level").toList()) {
            level = Math.max(level, Quantities.number(line.at(0), line.text(0), 1, 9, findings));
        }
        if (level > 0) {
            global.add(first, "tune.comp.maxlevel", "" + level);
        }
        sessionLifetime(main, global, findings);
        sessionCache(main, global, findings);
        connections(main, global, findings);
    }

    private static void sessionCache(Level main, SectionDraft global, NginxDiagnostics findings)
            throws InvalidLineException {
        long sessions = 0;
        for (Directive line : everywhere(main.own(), "ssl_session_cache").toList()) {
            for (ConfigToken token : line.arguments()) {
                sessions = Math.max(sessions, sessions(token, findings));
            }
        }
        global.add(
                main.own().getFirst().name(),
                "tune.ssl.cachesize",
                "" + Math.min(sessions, Integer.MAX_VALUE));
    }

    private static long sessions(ConfigToken cache, NginxDiagnostics findings)
            throws InvalidLineException {
        String size = cache.text().substring(cache.text().lastIndexOf(':') + 1);
        if (cache.is("off") || cache.is("none")) {
            return 0;
        }
        if (cache.text().matches("shared:[^:]+:[^:]+")) {
            return Quantities.bytes(
                            new ConfigToken(size, false, cache.position(), cache.width()), findings)
                    / SESSION_BYTES;
        }
        if (cache.text().startsWith("builtin:")) {
            return Quantities.number(cache, size, 0, Integer.MAX_VALUE, findings);
        }
        if (cache.is("builtin")) {
            return BUILTIN_SESSIONS;
        }
        throw findings.refuse(
                cache,
                "invalid session cache",
                "write off, none, builtin:COUNT or shared:NAME:SIZE");
    }

    /** Writes the size of TLS records and the number of HTTP/2 streams. */
    private static void connections(Level main, SectionDraft global, NginxDiagnostics findings)
            throws InvalidLineException {
        ConfigToken first = main.own().getFirst().name();
        long recordBytes = MAX_RECORD_BYTES;
        for (Directive line : everywhere(main.own(), "ssl_buffer_size").toList()) {
            recordBytes = Math.min(recordBytes, Quantities.bytes(line.at(0), findings));
        }
        if (recordBytes < MAX_RECORD_BYTES) {
            global.add(first, "tune.ssl.hard-maxrecord", "" + recordBytes);
        }
        int streams = 0;
        for (Directive line : everywhere(main.own(), "http2_max_concurrent_streams").toList()) {
            streams =
                    Math.max(
                            streams,
                            Quantities.number(
                                    line.at(0), line.text(0), 1, Integer.MAX_VALUE, findings));
        }
        global.add(
                first,
                "tune.h2.fe.max-concurrent-streams",
                "" + (streams == 0 ? DEFAULT_STREAMS : streams));
    }

    private static void sessionLifetime(Level main, SectionDraft global, NginxDiagnostics findings)
            throws InvalidLineException {
        long shortestMs = Long.MAX_VALUE;
        for (Directive line : everywhere(main.own(), "ssl_session_timeout").toList()) {
            shortestMs = Math.min(shortestMs, Quantities.timeMs(line.at(0), findings));
        }
        if (shortestMs != Long.MAX_VALUE) {
            global.add(
                    main.own().getFirst().name(),
                    "tune.ssl.lifetime",
                    "" + Math.max(1, shortestMs / 1_000));
        }
    }

    private static Stream<Directive> everywhere(List<Directive> directives, String name) {
        return directives.stream()
                .flatMap(each -> each.is(name) ? Stream.of(each) : everywhere(each.inside(), name));
    }
}
