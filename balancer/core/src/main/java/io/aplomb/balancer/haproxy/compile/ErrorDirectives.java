package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.ErrorReplies.ErrorReply;
import io.aplomb.base.Bytes;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Handlers for {@code errorfile}, {@code errorloc} and {@code errorfiles} (manual 4.2 and 3.8). */
final class ErrorDirectives {

    /** The statuses that HAProxy can generate itself (manual 3.8). */
    static final Set<Integer> STATUSES =
            Set.of(
                    200, 400, 401, 403, 404, 405, 407, 408, 410, 413, 421, 422, 425, 429, 500, 501,
                    502, 503, 504);

    private final LoadContext load;

    ErrorDirectives(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ProxyDraft> registry) {
        registry.on("errorfile", (line, proxy) -> file(line, proxy.errors));
        registry.on("errorloc", (line, proxy) -> location(line, proxy, 302));
        registry.on("errorloc302", (line, proxy) -> location(line, proxy, 302));
        registry.on("errorloc303", (line, proxy) -> location(line, proxy, 303));
        registry.on("errorfiles", this::group);
    }

    /** Parses {@code errorfile CODE FILE} in a proxy or {@code http-errors} section. */
    void file(Line line, Map<Integer, ErrorReply> errors) throws InvalidLineException {
        int status = status(line);
        ConfigToken path = line.take("a file with a whole HTTP response");
        line.end();
        errors.put(status, new ErrorReply.Raw(message(line, path)));
    }

    private Bytes message(Line line, ConfigToken path) throws InvalidLineException {
        if (path.is("/dev/null")) {
            return Bytes.EMPTY;
        }
        Bytes bytes = load.paths().bytes(line, path);
        if (!startsLikeAResponse(bytes)) {
            throw line.error(
                    path,
                    "'%s' does not start like an HTTP response".formatted(path.text()),
                    "its first line must be such as: HTTP/1.0 503 Service Unavailable");
        }
        if (bytes.length() > load.global().bufferSizeBytes) {
            line.warning(
                    path,
                    "'%s' is larger than tune.bufsize (%d bytes)"
                            .formatted(path.text(), load.global().bufferSizeBytes));
        }
        return bytes;
    }

    /**
     * Returns whether the data starts with a status line or is empty, which means a silent close
     * (manual 4.2 "errorfile").
     */
    private static boolean startsLikeAResponse(Bytes bytes) {
        return bytes.length() == 0
                || ByteStrings.text(bytes.toArray()).stripLeading().startsWith("HTTP/1.");
    }

    private static void location(Line line, ProxyDraft proxy, int redirectStatus)
            throws InvalidLineException {
        int status = status(line);
        proxy.errors.put(status, new ErrorReply.Location(redirectStatus, line.text("a URL")));
        line.end();
    }

    private void group(Line line, ProxyDraft proxy) throws InvalidLineException {
        ConfigToken name = line.take("the name of an 'http-errors' section");
        Map<Integer, ErrorReply> group = group(line, name);
        if (!line.hasNext()) {
            proxy.errors.putAll(group);
        }
        while (line.hasNext()) {
            int status = status(line);
            @Nullable ErrorReply reply = group.get(status);
            if (reply == null) {
                line.warning(
                        line.last(),
                        "http-errors '%s' has no status %d".formatted(name.text(), status),
                        "add an errorfile for it there");
            } else {
                proxy.errors.put(status, reply);
            }
        }
    }

    /** Returns the responses of the named {@code http-errors} section. */
    Map<Integer, ErrorReply> group(Line line, ConfigToken name) throws InvalidLineException {
        Map<Integer, ErrorReply> group = load.shared().httpErrors.get(name.text());
        if (group == null) {
            throw line.unknown(name, "http-errors section", load.shared().httpErrors.keySet());
        }
        return group;
    }

    private static int status(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a status");
        int status = BoundedIntegers.integer(token.text(), 100, 599);
        if (!STATUSES.contains(status)) {
            throw line.error(
                    token,
                    "status '%s' is not one that the proxy generates".formatted(token.text()),
                    "expected one of "
                            + String.join(
                                    " ",
                                    List.copyOf(new TreeSet<>(STATUSES)).stream()
                                            .map(String::valueOf)
                                            .toList()));
        }
        return status;
    }
}
