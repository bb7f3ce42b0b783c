package io.aplomb.balancer.expr.fetch;

import static io.aplomb.balancer.expr.Parameter.optional;
import static io.aplomb.balancer.expr.value.SampleType.ADDR;
import static io.aplomb.balancer.expr.value.SampleType.BIN;
import static io.aplomb.balancer.expr.value.SampleType.SINT;
import static io.aplomb.balancer.expr.value.SampleType.STR;

import io.aplomb.balancer.expr.ArgumentException;
import io.aplomb.balancer.expr.ArgumentType;
import io.aplomb.balancer.expr.Arguments;
import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.Parameter;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.io.ByteArrayOutputStream;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Fetches for request and response headers (manual section 7.3.6). */
final class HeaderFetches {

    /** Maximum distance of a negative occurrence from the last value, as in HAProxy. */
    private static final int MAX_OCCURRENCE_BACK = 10;

    private static final Parameter NAME = optional("name", ArgumentType.TEXT);
    private static final Parameter OCCURRENCE =
            optional("occ", ArgumentType.INTEGER).within(Integer.MIN_VALUE, Integer.MAX_VALUE);

    private HeaderFetches() {}

    static void register(FetchTable table) {
        value(table, Direction.REQUEST, true, STR, Value::of, "req.hdr");
        value(table, Direction.RESPONSE, true, STR, Value::of, "res.hdr", "shdr");
        value(table, Direction.CURRENT, true, STR, Value::of, "hdr");
        value(table, Direction.REQUEST, false, STR, Value::of, "req.fhdr");
        value(table, Direction.RESPONSE, false, STR, Value::of, "res.fhdr");
        value(
                table,
                Direction.REQUEST,
                true,
                SINT,
                HeaderFetches::number,
                "req.hdr_val",
                "hdr_val");
        value(
                table,
                Direction.RESPONSE,
                true,
                SINT,
                HeaderFetches::number,
                "res.hdr_val",
                "shdr_val");
        value(table, Direction.REQUEST, true, ADDR, HeaderFetches::address, "req.hdr_ip", "hdr_ip");
        value(
                table,
                Direction.RESPONSE,
                true,
                ADDR,
                HeaderFetches::address,
                "res.hdr_ip",
                "shdr_ip");
        count(table, Direction.REQUEST, true, "req.hdr_cnt", "hdr_cnt");
        count(table, Direction.RESPONSE, true, "res.hdr_cnt", "shdr_cnt");
        count(table, Direction.REQUEST, false, "req.fhdr_cnt");
        count(table, Direction.RESPONSE, false, "res.fhdr_cnt");
        list(table, Direction.REQUEST, "req.fhdr_list");
        list(table, Direction.RESPONSE, "res.fhdr_list");
        for (Direction direction : new Direction[] {Direction.REQUEST, Direction.RESPONSE}) {
            allHeaders(table, direction);
        }
    }

    private static void value(
            FetchTable table,
            Direction direction,
            boolean split,
            SampleType type,
            Function<String, @Nullable Value> convert,
            String name,
            String... aliases) {
        table.fetch(name, aliases)
                .takes(NAME, OCCURRENCE)
                .returns(type)
                .reads(direction.head)
                .compiledBy(arguments ->
                        new HeaderValue(
                                direction,
                                fieldName(arguments),
                                split,
                                occurrence(arguments),
                                convert));
    }

    /**
     * Fetch of one header value. Without an occurrence it returns the last value, and an ACL tests
     * every value.
     *
     * @param occurrence 0 if not specified
     */
    private record HeaderValue(
            Direction direction,
            @Nullable FieldName name,
            boolean split,
            int occurrence,
            Function<String, @Nullable Value> convert)
            implements CompiledFetch {

        @Override
        public @Nullable Value fetch(SampleContext context) {
            HttpHead head = direction.head(context);
            String text =
                    head == null
                            ? null
                            : HeaderValues.occurrence(
                                    head, name, split, occurrence == 0 ? -1 : occurrence);
            return text == null ? null : convert.apply(text);
        }

        @Override
        public boolean any(SampleContext context, Predicate<Value> test) {
            if (occurrence != 0) {
                return CompiledFetch.super.any(context, test);
            }
            HttpHead head = direction.head(context);
            return head != null
                    && HeaderValues.any(
                            head,
                            name,
                            split,
                            text -> {
                                Value value = convert.apply(text);
                                return value != null && test.test(value);
                            });
        }

        @Override
        public boolean mayChange(SampleContext context) {
            return direction.head(context) == null;
        }
    }

    private static void count(
            FetchTable table, Direction direction, boolean split, String name, String... aliases) {
        table.fetch(name, aliases)
                .takes(NAME)
                .returns(SINT)
                .reads(direction.head)
                .compiledBy(arguments -> {
                    FieldName field = fieldName(arguments);
                    return context -> {
                        HttpHead head = direction.head(context);
                        return head == null
                                ? null
                                : Value.of(HeaderValues.count(head, field, split));
                    };
                });
    }

    /**
     * Registers a fetch that joins all lines of a header into one list (RFC 9110 section 5.3; for
     * cookies, RFC 9113 section 8.2.3).
     */
    private static void list(FetchTable table, Direction direction, String name) {
        table.fetch(name)
                .takes(NAME)
                .reads(direction.head)
                .compiledBy(arguments -> {
                    FieldName field = fieldName(arguments);
                    String separator =
                            arguments.text(0, "").equalsIgnoreCase("cookie") ? "; " : ", ";
                    return context -> {
                        HttpHead head = direction.head(context);
                        return head == null ? null : joined(head, field, separator);
                    };
                });
    }

    private static @Nullable Value joined(
            HttpHead head, @Nullable FieldName field, String separator) {
        StringJoiner all = new StringJoiner(separator);
        HeaderValues.any(
                head,
                field,
                false,
                line -> {
                    all.add(line);
                    return false;
                });
        return all.length() == 0 ? null : Value.of(all.toString());
    }

    private static void allHeaders(FetchTable table, Direction direction) {
        String prefix = direction == Direction.REQUEST ? "req." : "res.";
        table.fetch(prefix + "hdr_names")
                .takes(optional("delim", ArgumentType.TEXT))
                .reads(direction.head)
                .compiledBy(arguments -> {
                    String delimiter = arguments.text(0, ",");
                    String one = delimiter.isEmpty() ? "," : delimiter.substring(0, 1);
                    return context -> {
                        HttpHead head = direction.head(context);
                        return head == null ? null : names(head, one);
                    };
                });
        table.fetch(prefix + "hdrs")
                .reads(direction.head)
                .as(context -> {
                    HttpHead head = direction.head(context);
                    return head == null ? null : lines(head);
                });
        table.fetch(prefix + "hdrs_bin")
                .returns(BIN)
                .reads(direction.head)
                .as(context -> {
                    HttpHead head = direction.head(context);
                    return head == null ? null : lengthPrefixed(head);
                });
    }

    private static Value names(HttpHead head, String delimiter) {
        StringBuilder out = new StringBuilder();
        head.forEach((name, _) -> {
            out.append(out.isEmpty() ? "" : delimiter);
            out.append(name.toLowerCase(Locale.ROOT));
        });
        return Value.of(out.toString());
    }

    private static Value lines(HttpHead head) {
        StringBuilder out = new StringBuilder();
        head.forEach((name, value) ->
                out.append(name.toLowerCase(Locale.ROOT))
                        .append(": ")
                        .append(value)
                        .append("\r\n"));
        return Value.of(out.append("\r\n").toString());
    }

    private static Value lengthPrefixed(HttpHead head) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        head.forEach((name, value) -> {
            write(out, name.toLowerCase(Locale.ROOT));
            write(out, value);
        });
        out.write(0);
        out.write(0);
        return Value.of(out.toByteArray());
    }

    private static void write(ByteArrayOutputStream out, String text) {
        writeVariableInteger(out, text.length());
        out.writeBytes(ByteStrings.of(text));
    }

    /**
     * Writes a variable-length integer of HAProxy's SPOE protocol: 4 bits and a flag in the first
     * byte, then 7 bits per byte.
     */
    private static void writeVariableInteger(ByteArrayOutputStream out, int number) {
        if (number < 240) {
            out.write(number);
            return;
        }
        out.write(number | 240);
        int rest = (number - 240) >> 4;
        while (rest >= 128) {
            out.write(rest | 128);
            rest = (rest - 128) >> 7;
        }
        out.write(rest);
    }

    private static int occurrence(Arguments arguments) throws ArgumentException {
        long occurrence = arguments.integer(1, 0);
        if (occurrence < -MAX_OCCURRENCE_BACK) {
            throw new ArgumentException(1, "header occurrence must be >= -" + MAX_OCCURRENCE_BACK);
        }
        return (int) occurrence;
    }

    private static @Nullable FieldName fieldName(Arguments arguments) throws ArgumentException {
        String name = arguments.text(0, "");
        if (name.isEmpty()) {
            return null;
        }
        if (!FieldName.isValid(name)) {
            throw new ArgumentException(0, "'" + name + "' is not a header name");
        }
        return FieldName.of(name);
    }

    private static @Nullable Value number(String text) {
        return Value.of(text).castTo(SINT) instanceof Value.IntValue number ? number : Value.of(0L);
    }

    /**
     * Parses an address. A port after an IPv4 address is ignored; any other suffix makes it
     * invalid.
     */
    private static @Nullable Value address(String text) {
        int colon = text.indexOf(':');
        boolean port = colon > 0 && text.substring(colon + 1).matches("\\d{1,5}");
        IpAddress address =
                text.startsWith("[")
                        ? null
                        : IpAddress.parse(port ? text.substring(0, colon) : text);
        return address == null ? null : Value.of(address);
    }
}
