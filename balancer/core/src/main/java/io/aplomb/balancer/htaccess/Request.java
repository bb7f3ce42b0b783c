package io.aplomb.balancer.htaccess;

import io.aplomb.base.net.IpAddress;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The facts of a request that rules can test.
 *
 * @param line the request line, as the client has sent it
 * @param path decoded and normalized
 * @param fields by their names in lower case
 */
public record Request(
        String method,
        String line,
        String path,
        String query,
        Map<String, String> fields,
        @Nullable IpAddress client,
        boolean https,
        Round round) {
    /** Whether the path is that of the client, or the result of an internal redirect. */
    public enum Round {
        FIRST,
        REDIRECTED,
        /** After a rule with the flag {@code END}. */
        FINAL
    }

    String field(String name) {
        return fields.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    }

    String address() {
        return client == null ? "" : client.toString();
    }

    String protocol() {
        return line.substring(line.lastIndexOf(' ') + 1);
    }
}
