package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.base.ShellPattern;
import io.aplomb.base.time.Strftime;
import io.aplomb.cache.policy.ClientSession;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The module {@code std}, as described in vmod_std(3). */
final class StdModule {
    static final Library LIBRARY =
            Conversions.addTo(new Library())
                    .function(
                            "REAL random(REAL lo, REAL hi)",
                            (task, a) -> a.real(0) + task.random() * (a.real(1) - a.real(0)))
                    .function("REAL round(REAL r)", (_, a) -> Conversions.round(a.real(0)))
                    .procedure(
                            "collect(HEADER hdr, STRING sep=\", \")",
                            (task, a) -> a.get(0, Header.class).collect(task, a.text(1)))
                    .function(
                            "STRING querysort(STRING)",
                            (_, a) -> a.nullable(0) == null ? null : sortQuery(a.text(0)))
                    .function(
                            "STRING toupper(STRING s)",
                            (_, a) -> Strings.changeCase(a.text(0), true))
                    .function(
                            "STRING tolower(STRING s)",
                            (_, a) -> Strings.changeCase(a.text(0), false))
                    .function(
                            "STRING strstr(STRING s1, STRING s2)",
                            (_, a) ->
                                    a.nullable(0) instanceof String text
                                                    && a.nullable(1) instanceof String part
                                                    && text.contains(part)
                                            ? text.substring(text.indexOf(part))
                                            : null)
                    .function(
                            "BOOL fnmatch(STRING pattern, STRING subject, BOOL pathname=true, BOOL noescape=false, BOOL period=false)",
                            (_, a) ->
                                    new ShellPattern(
                                                    a.get(0, String.class),
                                                    a.bool(2),
                                                    !a.bool(3),
                                                    a.bool(4))
                                            .matches(a.get(1, String.class)))
                    .function(
                            "STRING fileread(STRING)",
                            (task, a) -> text(task.program.file(a.text(0))))
                    .function("BLOB blobread(STRING)", (task, a) -> task.program.file(a.text(0)))
                    .function(
                            "BOOL file_exists(STRING path)",
                            (task, a) -> task.host().fileExists(a.text(0)))
                    .function(
                            "BOOL healthy(BACKEND be)",
                            (task, a) ->
                                    a.nullable(0) instanceof Director director
                                            && director.isHealthy(task))
                    .function(
                            "INT port(IP ip)",
                            (_, a) -> a.nullable(0) instanceof Ip ip ? (long) ip.port() : 0L)
                    .function(
                            "STRING strftime(TIME time, STRING format)",
                            (_, a) ->
                                    new Strftime(a.text(1))
                                            .format(
                                                    Instant.ofEpochSecond(
                                                                    Math.clamp(
                                                                            (long) a.real(0),
                                                                            0,
                                                                            Numbers.MAX_INTEGER))
                                                            .atZone(ZoneOffset.UTC)))
                    .procedure("log(STRING s)", (task, a) -> task.log(a.text(0)))
                    .procedure(
                            "syslog(INT priority, STRING s)",
                            (task, a) -> task.host().warn(a.text(1)))
                    .procedure(
                            "timestamp(STRING s)",
                            (task, a) ->
                                    task.log(
                                            a.text(0) + ": " + Numbers.format(task.nowMs / 1000.0)))
                    .function(
                            "BOOL syntax(REAL)",
                            (task, a) -> Math.round(a.real(0) * 10) <= task.program.version())
                    .function(
                            "STRING getenv(STRING name)",
                            (task, a) -> task.host().environment(a.text(0)))
                    .fixed("BOOL cache_req_body(BYTES size)", StdModule::cacheRequestBody)
                    .procedure("rollback(HTTP h)", Hook.TRAFFIC, (task, _) -> task.rollback())
                    .function("BOOL ban(STRING)", Hook.TRAFFIC, (task, a) -> task.ban(a.text(0)))
                    .function("STRING ban_error()", (task, _) -> task.banError)
                    .fixed(
                            "VOID late_100_continue(BOOL late)",
                            (_, a) -> {
                                if (!a.bool(0)) {
                                    throw new VclFailure(
                                            "100 Continue is always sent when the body is first read");
                                }
                                return null;
                            })
                    .procedure(
                            "set_ip_tos(INT tos)",
                            Hook.CLIENT,
                            (task, a) ->
                                    task.client()
                                            .top()
                                            .session
                                            .set(
                                                    ClientSession.Setting.TRAFFIC_CLASS,
                                                    a.integer(0)));

    private StdModule() {}

    private static @Nullable String text(byte @Nullable [] bytes) {
        return bytes == null ? null : new String(bytes, ISO_8859_1);
    }

    /** Sorts the parameters of a URL and drops the empty ones. */
    private static String sortQuery(String url) {
        int query = url.indexOf('?') + 1;
        if (query == 0 || url.indexOf('&', query) < 0) {
            return url;
        }
        return url.substring(0, query)
                + Stream.of(url.substring(query).split("&"))
                        .filter(parameter -> !parameter.isEmpty())
                        .sorted()
                        .collect(Collectors.joining("&"));
    }

    /** The cache reads the body before {@code vcl_recv}, up to the size recorded at loading. */
    private static Boolean cacheRequestBody(Task task, Arguments arguments) {
        long sizeBytes = arguments.integer(0);
        if (task.contextOrNull() == null) {
            task.program.bufferBodies(sizeBytes);
            return false;
        }
        if (!(task instanceof ClientTask client)) {
            throw new VclFailure("std.cache_req_body() can only be used in vcl_recv");
        }
        byte[] body = client.shared.body;
        return body == null
                ? task.requestHead().contentLength() <= 0 && !task.requestHead().isChunked()
                : body.length <= sizeBytes;
    }
}
