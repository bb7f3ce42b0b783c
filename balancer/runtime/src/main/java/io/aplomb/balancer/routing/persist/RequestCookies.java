package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.model.CookiePersistence;
import io.aplomb.balancer.model.CookiePersistence.Mode;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination.RequestCookie;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.http.Cookies;
import io.aplomb.http.HttpHead;

/**
 * Selects the server named in the client's persistence cookie, and removes what the server must not
 * see: the whole cookie with {@code insert indirect}, or the server name with {@code prefix}.
 */
public final class RequestCookies {

    static final char PREFIX_DELIMITER = '~';

    private static final long US_PER_SECOND = 1_000_000;
    private static final long MS_PER_SECOND = 1_000;

    private RequestCookies() {}

    /** Records the request's cookies in the stream's persistence and termination state. */
    public static void examine(HttpHead request, BackendRuntime backend, Stream stream) {
        CookiePersistence config = backend.part().cookie();
        if (config == null) {
            return;
        }
        Cookies cookies = new Cookies();
        cookies.removeBlanks(request);
        byte[] name = Cookies.name(config.name());
        boolean found = cookies.findInRequest(request, name);
        while (found) {
            String value = cookies.value(request);
            evaluate(value, config, backend, stream);
            if (config.mode() == Mode.INSERT && config.indirect()) {
                int field = cookies.fieldIndex();
                cookies.removeFromRequest(request);
                // The removal shifted the rest of the head, so restart the search.
                found = field < request.fieldCount() && cookies.findInRequest(request, name);
                continue;
            }
            int delimiter = value.indexOf(PREFIX_DELIMITER);
            if (config.mode() == Mode.PREFIX && delimiter >= 0) {
                cookies.replaceValue(request, value.substring(delimiter + 1));
            }
            found = cookies.findNextInRequest(request, name);
        }
    }

    private static void evaluate(
            String value, CookiePersistence config, BackendRuntime backend, Stream stream) {
        String serverName = serverName(value, config);
        boolean tooOld = config.mode() != Mode.PREFIX && readDates(value, config, stream);
        if (stream.persistence().preferred() != null || stream.persistence().isIgnored()) {
            if (stream.termination().requestCookie() == RequestCookie.NONE) {
                stream.termination().requestCookie(RequestCookie.UNUSED);
            }
            return;
        }
        if (tooOld) {
            return;
        }
        ServerRuntime server =
                ServerCookie.find(
                        backend, serverName, PersistenceOverrides.evenIfDown(backend, stream));
        if (server == null) {
            stream.termination().requestCookie(RequestCookie.INVALID);
            return;
        }
        stream.termination()
                .requestCookie(server.isUp() ? RequestCookie.VALID : RequestCookie.DOWN);
        PersistenceOverrides.prefer(server, backend, stream);
    }

    private static String serverName(String value, CookiePersistence config) {
        char delimiter = config.mode() == Mode.PREFIX ? PREFIX_DELIMITER : CookieDates.DELIMITER;
        int end = value.indexOf(delimiter);
        if (end >= 0) {
            return value.substring(0, end);
        }
        return value;
    }

    /**
     * Stores the cookie's dates in the stream. Returns true if one of them invalidates the cookie.
     */
    private static boolean readDates(String value, CookiePersistence config, Stream stream) {
        int first = value.indexOf(CookieDates.DELIMITER);
        int second = first < 0 ? -1 : value.indexOf(CookieDates.DELIMITER, first + 1);
        long lastSeen = first < 0 ? 0 : CookieDates.decode(value, first + 1);
        long firstSeen = second < 0 ? 0 : CookieDates.decode(value, second + 1);
        long now = stream.wallClockUs() / US_PER_SECOND;
        boolean tooOld = false;
        if (config.maxIdleMs() > 0 && isOutOfRange(now - lastSeen, lastSeen, config.maxIdleMs())) {
            stream.termination().requestCookie(RequestCookie.EXPIRED);
            lastSeen = 0;
            tooOld = true;
        }
        if (config.maxLifeMs() > 0
                && isOutOfRange(now - firstSeen, firstSeen, config.maxLifeMs())) {
            stream.termination().requestCookie(RequestCookie.OLD);
            firstSeen = 0;
            tooOld = true;
        }
        stream.persistence().cookieDates(lastSeen, firstSeen);
        return tooOld;
    }

    /**
     * Returns whether a date is too old or in the future, allowing for the encoding rounding up by
     * 3 s.
     */
    private static boolean isOutOfRange(long ageSeconds, long date, long limitMs) {
        return date != 0 && (ageSeconds < -3 || ageSeconds > limitMs / MS_PER_SECOND);
    }
}
