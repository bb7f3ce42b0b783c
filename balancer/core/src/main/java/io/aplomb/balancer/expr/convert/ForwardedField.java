package io.aplomb.balancer.expr.convert;

import io.aplomb.base.net.IpAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parser for the value of the {@code Forwarded} header (RFC 7239, section 4). */
final class ForwardedField {

    private static final int MAX_PORT = 65_535;

    /**
     * A parameter whose value is a token or a quoted string. Escapes are rejected because no
     * parameter needs them.
     */
    private static final Pattern PAIR =
            Pattern.compile(
                    "(?<name>[a-zA-Z]+)=(?:(?<token>[-!#$%&'*+.^_`|~0-9a-zA-Z]+)|\"(?<quoted>[^\"\\\\]*)\")");

    /** A node name and an optional port, either of which may be obfuscated (section 6). */
    private static final Pattern NODE =
            Pattern.compile(
                    "(?<name>\\[[0-9a-fA-F:.]+\\]|[0-9.]+|unknown|_[-._0-9a-zA-Z]+)"
                            + "(?::(?<port>[0-9]{1,5}|_[-._0-9a-zA-Z]+))?");

    private static final Pattern HOST =
            Pattern.compile("(\\[[0-9a-fA-F:.]+\\]|[-._0-9a-zA-Z]+)(:[0-9]{0,5})?");

    private ForwardedField() {}

    /**
     * A node identifier (section 6).
     *
     * @param address null for an obfuscated or unknown name
     */
    record Node(String name, @Nullable IpAddress address, @Nullable String port) {}

    /** Returns the parameters of the last element, or null if any part of the value is invalid. */
    static @Nullable Map<String, String> last(String value) {
        Map<String, String> last = null;
        for (String element : value.split(",", -1)) {
            last = element(element.strip());
            if (last == null) {
                return null;
            }
        }
        return last;
    }

    private static @Nullable Map<String, String> element(String text) {
        Map<String, String> parameters = new HashMap<>();
        for (String pair : text.split(";", -1)) {
            Matcher matcher = PAIR.matcher(pair);
            if (!matcher.matches()) {
                return null;
            }
            String token = matcher.group("token");
            String value = token == null ? matcher.group("quoted") : token;
            String name = matcher.group("name").toLowerCase(Locale.ROOT);
            if (!isValid(name, value) || parameters.put(name, value) != null) {
                return null;
            }
        }
        return parameters;
    }

    private static boolean isValid(String name, String value) {
        return switch (name) {
            case "proto" -> value.equals("http") || value.equals("https");
            case "host" -> HOST.matcher(value).matches();
            case "for", "by" -> node(value) != null;
            default -> false;
        };
    }

    /** Parses the node of a {@code for} or {@code by} parameter. Returns null if it is invalid. */
    static @Nullable Node node(String text) {
        Matcher matcher = NODE.matcher(text);
        if (!matcher.matches()) {
            return null;
        }
        String name = matcher.group("name");
        String port = matcher.group("port");
        boolean hidden = name.startsWith("_") || name.equals("unknown");
        String bare = name.startsWith("[") ? name.substring(1, name.length() - 1) : name;
        IpAddress address = hidden ? null : IpAddress.parse(bare);
        boolean portFits =
                port == null || port.startsWith("_") || Integer.parseInt(port) <= MAX_PORT;
        boolean nameFits = hidden || (address != null && address.v6() == name.startsWith("["));
        return portFits && nameFits ? new Node(name, address, port) : null;
    }
}
