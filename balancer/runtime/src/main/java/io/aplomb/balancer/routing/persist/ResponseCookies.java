package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.CookiePersistence.Mode;
import io.aplomb.balancer.routing.stream.PersistenceState;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.ResponseCookie;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.http.Cookies;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import org.jspecify.annotations.Nullable;

/** Deletes, rewrites or adds the persistence cookie of a response. */
public final class ResponseCookies {

    private static final long US_PER_SECOND = 1_000_000;
    private static final String REMOVAL = "=; Expires=Thu, 01-Jan-1970 00:00:01 GMT; path=/";

    private ResponseCookies() {}

    /**
     * Processes the cookies that the server set. Returns false if the head has no space for the
     * change.
     */
    public static boolean manage(HttpHead response, BackendRuntime backend, Stream stream) {
        CookiePersistence config = backend.part().cookie();
        if (config == null) {
            return true;
        }
        Cookies cookies = new Cookies();
        cookies.removeBlanks(response);
        if (stream.persistence().isIgnored()
                || (config.mode() == Mode.PASSIVE && !config.indirect())) {
            return true;
        }
        byte[] name = Cookies.name(config.name());
        // Count from the end, which is unaffected by removing a field.
        int remaining = response.fieldCount();
        while (cookies.findInResponse(response, name, response.fieldCount() - remaining)) {
            remaining = response.fieldCount() - cookies.fieldIndex() - 1;
            if (!manageFound(cookies, response, config, stream)) {
                return false;
            }
        }
        return true;
    }

    private static boolean manageFound(
            Cookies cookies, HttpHead response, CookiePersistence config, Stream stream) {
        ServerRuntime server = persistableServer(stream);
        if (config.preserve()) {
            stream.termination().responseCookie(ResponseCookie.PROVIDED);
            return true;
        }
        boolean hides =
                (config.mode() == Mode.INSERT && server != null)
                        || (config.indirect() && isDirect(stream));
        if (hides) {
            stream.termination().responseCookie(ResponseCookie.DELETED);
            return cookies.removeFromResponse(response);
        }
        String name = server == null ? null : ServerCookie.of(server);
        if (name == null || config.mode() == Mode.INSERT || config.mode() == Mode.PASSIVE) {
            stream.termination().responseCookie(ResponseCookie.PROVIDED);
            return true;
        }
        stream.termination().responseCookie(ResponseCookie.REWRITTEN);
        String value =
                config.mode() == Mode.PREFIX
                        ? name + RequestCookies.PREFIX_DELIMITER + cookies.value(response)
                        : name;
        return cookies.replaceValue(response, value);
    }

    /** Adds the cookie in {@code insert} mode. Returns false if the head has no space for it. */
    public static boolean insert(HttpHead response, BackendRuntime backend, Stream stream) {
        CookiePersistence config = backend.part().cookie();
        ServerRuntime server = persistableServer(stream);
        if (config == null || server == null || !shouldInsert(config, stream)) {
            return true;
        }
        String name = ServerCookie.of(server);
        stream.termination()
                .responseCookie(
                        name != null && isDirect(stream)
                                ? ResponseCookie.UPDATED
                                : ResponseCookie.INSERTED);
        boolean done =
                response.add(ConfiguredNames.field("set-cookie"), text(config, name, stream));
        // An HTTP/1.0 cache would otherwise serve one client's cookie to all clients.
        if (done && config.noCache() && Cacheability.of(response, stream).cacheable()) {
            return response.add(ConfiguredNames.field("cache-control"), "private");
        }
        return done;
    }

    /** Returns the stream's server if clients can be bound to it, otherwise null. */
    private static @Nullable ServerRuntime persistableServer(Stream stream) {
        ServerRuntime server = stream.serverRuntime();
        return server == null || server.config().isPlaceholder() ? null : server;
    }

    private static boolean shouldInsert(CookiePersistence config, Stream stream) {
        if (config.mode() != Mode.INSERT || stream.persistence().isIgnored()) {
            return false;
        }
        boolean provided = stream.termination().responseCookie() == ResponseCookie.PROVIDED;
        HttpHead request = stream.requestHead();
        boolean post = request != null && request.methodToken() == HttpMethod.POST;
        return !(provided && config.preserve())
                && (!config.postOnly() || post)
                && (!isDirect(stream) || datesDiffer(config, stream));
    }

    private static boolean datesDiffer(CookiePersistence config, Stream stream) {
        PersistenceState persistence = stream.persistence();
        long now = stream.wallClockUs() / US_PER_SECOND;
        boolean hasLast = persistence.lastSeenSeconds() != 0;
        boolean refreshLast =
                (config.maxIdleMs() > 0 || hasLast)
                        && (!hasLast || persistence.lastSeenSeconds() < now);
        boolean firstDiffers = config.maxLifeMs() > 0 == (persistence.firstSeenSeconds() == 0);
        return refreshLast || firstDiffers;
    }

    private static String text(CookiePersistence config, @Nullable String name, Stream stream) {
        StringBuilder out = new StringBuilder(config.name());
        if (name == null) {
            out.append(REMOVAL);
        } else {
            out.append('=').append(name);
            appendDates(out, config, stream);
            out.append("; path=/");
        }
        config.domains().forEach(domain -> out.append("; domain=").append(domain));
        if (config.httpOnly()) {
            out.append("; HttpOnly");
        }
        if (config.secure()) {
            out.append("; Secure");
        }
        config.attributes().forEach(attribute -> out.append("; ").append(attribute));
        return out.toString();
    }

    private static void appendDates(StringBuilder out, CookiePersistence config, Stream stream) {
        if (config.maxIdleMs() == 0 && config.maxLifeMs() == 0) {
            return;
        }
        String now = CookieDates.encode(stream.wallClockUs() / US_PER_SECOND);
        out.append(CookieDates.DELIMITER).append(now);
        if (config.maxLifeMs() > 0) {
            long first = stream.persistence().firstSeenSeconds();
            out.append(CookieDates.DELIMITER)
                    .append(first == 0 ? now : CookieDates.encodeExact(first));
        }
    }

    /** Returns whether persistence, rather than load balancing, selected the server. */
    private static boolean isDirect(Stream stream) {
        ServerRuntime server = persistableServer(stream);
        return server != null && server == stream.persistence().preferred();
    }
}
