package io.aplomb.vip.report;

import io.aplomb.vip.model.Script;
import io.aplomb.vip.model.VirtualAddress;
import io.aplomb.vip.vrrp.router.State;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Formatters for states, times and addresses in keepalived's notation. */
final class KeepalivedFormat {

    private static final long NS_PER_S = TimeUnit.SECONDS.toNanos(1);
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss.SSSSSS yyyy", Locale.ROOT);

    private KeepalivedFormat() {}

    static String state(State state) {
        return state == State.INITIALIZE ? "INIT" : state.name();
    }

    /** Returns the state's number in keepalived's JSON. */
    static int stateNumber(State state) {
        return switch (state) {
            case INITIALIZE -> 0;
            case BACKUP -> 1;
            case MASTER -> 2;
            case FAULT -> 3;
        };
    }

    /** Formats epoch nanoseconds like {@code 1795270289.143498}. */
    static String seconds(long wallNs) {
        long microseconds = TimeUnit.NANOSECONDS.toMicros(wallNs);
        return "%d.%06d".formatted(microseconds / 1_000_000, microseconds % 1_000_000);
    }

    /**
     * Formats epoch nanoseconds like {@code 1795270289.143498 (Sat Nov 21 14:11:29.143498 2026)}.
     */
    static String timestamp(long wallNs, ZoneId zone) {
        Instant instant = Instant.ofEpochSecond(wallNs / NS_PER_S, wallNs % NS_PER_S);
        return seconds(wallNs) + " (" + TIMESTAMP.format(instant.atZone(zone)) + ")";
    }

    /** Formats a duration like {@code 1 sec} or {@code 100 milli-sec}. */
    static String interval(long ns) {
        return ns % NS_PER_S == 0
                ? ns / NS_PER_S + " sec"
                : TimeUnit.NANOSECONDS.toMillis(ns) + " milli-sec";
    }

    static String address(VirtualAddress address, RouterReport of) {
        String device = Objects.requireNonNullElse(address.interfaceName(), of.addressInterface());
        String base = of.instance().interfaceName();
        boolean virtual = device.equals(of.virtualLink()) && base != null;
        String label = address.label();
        return address.text()
                + " dev "
                + device
                + (virtual ? "@" + base : "")
                + " scope "
                + address.scope().name().toLowerCase(Locale.ROOT)
                + (label == null ? "" : " label " + label)
                + lifetime(address)
                + (of.isMaster() ? " set" : "");
    }

    private static String lifetime(VirtualAddress address) {
        if (!address.address().v6()) {
            return "";
        }
        long seconds = address.preferredSeconds();
        return " preferred_lft " + (seconds == VirtualAddress.FOREVER ? "forever" : seconds);
    }

    static String script(Script script) {
        return "'" + script.text() + "'";
    }
}
