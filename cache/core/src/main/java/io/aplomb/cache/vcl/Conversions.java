package io.aplomb.cache.vcl;

import io.aplomb.base.net.IpAddress;
import io.aplomb.http.HttpDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The type conversion functions of the module {@code std}. */
final class Conversions {
    private static final int FALLBACK = 1;
    private static final IpAddress LOOPBACK = IpAddress.v4(0x7F000001);
    private static final Pattern ISO_TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d");

    private Conversions() {}

    static Library addTo(Library library) {
        return library.function(
                        "DURATION duration([STRING s], [DURATION fallback], [REAL real], [INT integer])",
                        (_, a) -> convert(a, Numbers::duration, Double::valueOf))
                .function(
                        "BYTES bytes([STRING s], [BYTES fallback], [REAL real], [INT integer])",
                        (_, a) ->
                                convert(a, Numbers::bytes, size -> size < 0 ? null : integer(size)))
                .function(
                        "INT integer([STRING s], [INT fallback], [BOOL bool], [BYTES bytes], [DURATION duration], [REAL real], [TIME time])",
                        (_, a) -> convert(a, Numbers::integer, Conversions::integer))
                .function(
                        "REAL real([STRING s], [REAL fallback], [INT integer], [BOOL bool], [BYTES bytes], [DURATION duration], [TIME time])",
                        (_, a) -> convert(a, Numbers::real, Double::valueOf))
                .function(
                        "TIME time([STRING s], [TIME fallback], [REAL real], [INT integer])",
                        (task, a) -> convert(a, text -> time(text, task.nowMs), Double::valueOf))
                .function(
                        "IP ip(STRING s, [IP fallback], BOOL resolve=true, STRING p=\"http\")",
                        Conversions::ip)
                .function(
                        "INT real2integer(REAL r, INT fallback)",
                        (_, a) -> orFallback(integer(round(a.real(0))), a))
                .function(
                        "TIME real2time(REAL r, TIME fallback)",
                        (_, a) -> orFallback(Double.isFinite(a.real(0)) ? a.real(0) : null, a))
                .function(
                        "INT time2integer(TIME t, INT fallback)",
                        (_, a) -> orFallback(integer(a.real(0)), a))
                .function(
                        "REAL time2real(TIME t, REAL fallback)",
                        (_, a) -> orFallback(Double.isFinite(a.real(0)) ? a.real(0) : null, a));
    }

    /** Rounds halfway cases away from zero. */
    static double round(double value) {
        return Math.copySign(Math.floor(Math.abs(value) + 0.5), value);
    }

    private static Object convert(
            Arguments arguments,
            Function<String, @Nullable Object> ofText,
            Function<Double, @Nullable Object> ofNumber) {
        int[] given =
                IntStream.range(0, arguments.count())
                        .filter(i -> i != FALLBACK && arguments.given(i))
                        .toArray();
        if (given.length != 1) {
            throw new VclFailure("a conversion takes exactly one argument besides the fallback");
        }
        Object result =
                switch (arguments.nullable(given[0])) {
                    case String text -> ofText.apply(text);
                    case Number number -> ofNumber.apply(number.doubleValue());
                    case Boolean bool -> ofNumber.apply(bool ? 1.0 : 0.0);
                    case null, default -> null;
                };
        return orFallback(result, arguments);
    }

    private static Object orFallback(@Nullable Object result, Arguments arguments) {
        if (result == null && !arguments.given(FALLBACK)) {
            throw new VclFailure("a conversion failed, and has no fallback");
        }
        return result == null ? arguments.get(FALLBACK, Object.class) : result;
    }

    private static @Nullable Long integer(double value) {
        return Math.abs(value) <= Numbers.MAX_INTEGER ? Long.valueOf((long) value) : null;
    }

    private static @Nullable Double time(String text, long nowMs) {
        OptionalLong date = HttpDate.parse(text.strip(), nowMs / 1000);
        if (date.isPresent()) {
            return (double) date.getAsLong();
        }
        try {
            Double seconds =
                    ISO_TIME.matcher(text).matches()
                            ? Double.valueOf(
                                    (double)
                                            LocalDateTime.parse(text).toEpochSecond(ZoneOffset.UTC))
                            : Numbers.real(text);
            return seconds != null && seconds > 0 ? seconds : null;
        } catch (DateTimeParseException _) {
            return null;
        }
    }

    /** Names are resolved only while loading, because an event loop must not wait. */
    private static Object ip(Task task, Arguments arguments) {
        boolean resolves = arguments.bool(2) && task.contextOrNull() == null;
        return orFallback(
                Ip.parse(
                        arguments.text(0),
                        arguments.text(3),
                        name ->
                                resolves
                                        ? task.host().resolve(name)
                                        : arguments.bool(2) && name.equals("localhost")
                                                ? List.of(LOOPBACK)
                                                : List.of()),
                arguments);
    }
}
