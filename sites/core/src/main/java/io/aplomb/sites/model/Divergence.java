package io.aplomb.sites.model;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The record of a site that has lost the ticket without handing over all its data. That site
 * creates it, and the other copies it. Times are in milliseconds since 1970. Immutable.
 *
 * @param site the site that has lost the ticket
 * @param epoch the epoch of the lost ticket, which identifies the record
 * @param foundAtMs when the site gave up the ticket
 * @param fromMs the time from which both sites had a ticket. While the record is {@link
 *     State#UNDATED}, it is the time from which this one had its own
 * @param untilMs the last time at which the site is known to have accepted writes
 * @param places where the data that only this site had is saved, by item and node
 */
public record Divergence(
        String site,
        long epoch,
        long foundAtMs,
        long fromMs,
        long untilMs,
        State state,
        Map<String, String> places) {

    /** What is known about the writes. A record only ever moves to a later constant. */
    public enum State {
        /** The other site has not yet reported when it took over. */
        UNDATED,
        /** The site had stopped writing before the other took over. */
        SEQUENTIAL,
        /** Both sites accepted writes at the same time. */
        CONCURRENT,
        /** Both did, and an administrator has acknowledged it. */
        ACKNOWLEDGED
    }

    /** Copies the map, in the order of its keys. */
    public Divergence {
        places = Collections.unmodifiableMap(new TreeMap<>(places));
    }

    /** Returns a copy whose period begins no earlier than the other site's takeover. */
    public Divergence dated(long takeoverMs) {
        long bothMs = Math.max(fromMs, takeoverMs);
        State found = untilMs > bothMs ? State.CONCURRENT : State.SEQUENTIAL;
        return new Divergence(site, epoch, foundAtMs, bothMs, untilMs, found, places);
    }

    /** Returns a copy that has reached at least a state, and has further places. */
    public Divergence merged(State reached, Map<String, String> more) {
        Map<String, String> all = new TreeMap<>(more);
        all.putAll(places);
        State later = reached.compareTo(state) > 0 ? reached : state;
        return new Divergence(site, epoch, foundAtMs, fromMs, untilMs, later, all);
    }

    /** Returns whether both sites accepted writes at the same time. */
    public boolean isConcurrent() {
        return state.compareTo(State.CONCURRENT) >= 0;
    }

    /** Returns the sentence that gives the period in which both sites accepted writes. */
    public String periodText() {
        return "both sites accepted writes from %s until %s".formatted(time(fromMs), time(untilMs));
    }

    /** Returns the sentence that gives one of the {@link #places}. */
    public String placeText(String key) {
        return "%s has set aside data of %s: %s".formatted(site, key, places.get(key));
    }

    private static Instant time(long ms) {
        return Instant.ofEpochMilli(ms).truncatedTo(ChronoUnit.SECONDS);
    }
}
