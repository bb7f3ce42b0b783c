package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.Forwarded;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of {@code option forwarded} (RFC 7239). The element is always appended as a new
 * field. No sample can end its parameter early: text is escaped, or replaced if it is not a valid
 * identifier.
 */
final class ForwardedValue {
    private static final FieldName FORWARDED = ConfiguredNames.field("forwarded");

    /** An obfuscated identifier without its leading underscore (RFC 7239 section 6.3). */
    private static final Pattern OBFUSCATED = Pattern.compile("_?([A-Za-z0-9._-]+)");

    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    private ForwardedValue() {}

    /** Adds the header. Returns false if the head is full. */
    static boolean add(HttpHead request, Forwarded option, Stream stream) {
        StringJoiner value = new StringJoiner(";");
        if (option.proto()) {
            value.add(stream.client().tls() == null ? "proto=http" : "proto=https");
        }
        String host = option.host() == null ? null : option.host().evaluateText(stream);
        if (host != null) {
            value.add("host=" + quoted(host));
        }
        if (option.by() != null) {
            value.add("by=" + node(option.by(), stream));
        }
        if (option.client() != null) {
            value.add("for=" + node(option.client(), stream));
        }
        return value.length() == 0 || request.add(FORWARDED, value.toString());
    }

    private static String node(Forwarded.Node node, Stream stream) {
        String name = name(node.name().evaluate(stream));
        String port = node.port() == null ? null : node.port().evaluateText(stream);
        if (port != null && !PORT.matcher(port).matches()) {
            port = obfuscated(port);
        }
        String text = port == null ? name : name + ":" + port;
        return text.indexOf(':') < 0 ? text : quoted(text);
    }

    private static String name(@Nullable Value sample) {
        if (sample != null
                && sample.castTo(SampleType.ADDR) instanceof Value.IpValue(IpAddress address)) {
            return address.v6() ? "[" + address + "]" : address.toString();
        }
        return Objects.requireNonNullElse(
                obfuscated(sample == null ? null : sample.asText()), "unknown");
    }

    private static @Nullable String obfuscated(@Nullable String text) {
        Matcher matcher = OBFUSCATED.matcher(Objects.requireNonNullElse(text, ""));
        return matcher.matches() ? "_" + matcher.group(1) : null;
    }

    /** Returns a quoted string (RFC 9110 section 5.6.4), without any control characters. */
    private static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\');
            }
            if (!Character.isISOControl(c)) {
                out.append(c);
            }
        }
        return out.append('"').toString();
    }
}
