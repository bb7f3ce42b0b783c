package io.aplomb.balancer.admin;

import io.aplomb.balancer.observability.stats.Durations;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Registry of the clients connected to the runtime sockets, which {@code show sess} lists as
 * sessions. Thread-safe.
 */
final class RuntimeClients {

    private static final long MS_PER_S = 1_000;

    private final Map<Long, Caller> byNumber = new ConcurrentHashMap<>();

    /**
     * One client connection.
     *
     * @param number the session number
     * @param protocol tcpv4, tcpv6 or unix_stream
     * @param source address and port, or {@code unix:} followed by the socket number
     * @param sinceMs connection time on the monotonic clock
     * @param disconnect closes the connection; callable from any thread
     */
    record Caller(long number, String protocol, String source, long sinceMs, Runnable disconnect) {}

    void add(Caller caller) {
        byNumber.put(caller.number(), caller);
    }

    void remove(Caller caller) {
        byNumber.remove(caller.number());
    }

    /** Closes the connection with the given session number. Returns false if there is none. */
    boolean disconnect(long number) {
        Caller caller = byNumber.get(number);
        if (caller != null) {
            caller.disconnect().run();
        }
        return caller != null;
    }

    /** Returns the {@code show sess} lines of all clients in connection order. */
    String lines(long nowMs) {
        StringBuilder out = new StringBuilder();
        byNumber.values().stream()
                .sorted(Comparator.comparingLong(Caller::number))
                .forEach(caller -> out.append(line(caller, nowMs)));
        return out.toString();
    }

    /**
     * Returns the {@code show sess} line of one client, or an empty string if there is none with
     * that number.
     */
    String line(long number, long nowMs) {
        Caller caller = byNumber.get(number);
        return caller == null ? "" : line(caller, nowMs);
    }

    private static String line(Caller caller, long nowMs) {
        return ("%s: proto=%s src=%s fe=GLOBAL be=<NONE> srv=<none> ts=00 epoch=0 age=%s calls=0"
                        + " rate=0 cpu=0 lat=0 rq[f=000000h,i=0,an=00h,rx=,wx=,ax=]"
                        + " rp[f=000000h,i=0,an=00h,rx=,wx=,ax=] scf=[8,0h,fd=-1]"
                        + " scb=[8,0h,fd=-1] exp= rc=0 c_exp=\n")
                .formatted(
                        SessionIds.text(caller.number()),
                        caller.protocol(),
                        caller.source(),
                        Durations.text((nowMs - caller.sinceMs()) / MS_PER_S));
    }
}
