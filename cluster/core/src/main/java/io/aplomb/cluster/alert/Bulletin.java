package io.aplomb.cluster.alert;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Immutable log of undelivered alerts. It is part of the replicated state, so a new leader knows what its predecessor did not deliver. @param last the sequence number of the newest record @param clockMs the latest timestamp of any record, in milliseconds since the epoch @param waiting the records not yet delivered to every recipient, oldest first @param open the open incidents @param told for each configured recipient, the number of the last record delivered to it */
public record Bulletin(
        long last, long clockMs, List<News> waiting, List<Incident> open, Map<String, Long> told) {

    /** The log of a cluster in which nothing has happened. */
    public static final Bulletin EMPTY = new Bulletin(0, 0, List.of(), List.of(), Map.of());

    /** Limit on pending records. Beyond it the oldest are dropped undelivered; so many at once are a single outage anyway. */
    static final int MAX_WAITING = 1000;

    /** Limit on open incidents. Beyond it the oldest are no longer tracked. */
    static final int MAX_OPEN = 200;

    /** Copies the collections. */
    public Bulletin {
        waiting = List.copyOf(waiting);
        open = List.copyOf(open);
        told = Collections.unmodifiableMap(new LinkedHashMap<>(told));
    }

    /** Returns whether any recipient is configured. */
    public boolean hasRecipients() {
        return !told.isEmpty();
    }

    /** Returns a copy for the given recipients. A new recipient receives only future records. With no recipients, only the counters are kept. */
    public Bulletin forRecipients(Set<String> keys) {
        if (keys.equals(told.keySet())) {
            return this;
        }
        Map<String, Long> marks = new LinkedHashMap<>();
        keys.forEach(key -> marks.put(key, told.getOrDefault(key, last)));
        return new Bulletin(last, clockMs, waiting, marks.isEmpty() ? List.of() : open, marks)
                .pruned();
    }

    /** Returns a copy with the recipients' delivery offsets advanced to the given record numbers. */
    public Bulletin told(Map<String, Long> marks) {
        Map<String, Long> changed = new LinkedHashMap<>(told);
        marks.forEach(
                (key, number) ->
                        changed.computeIfPresent(
                                key, (_, known) -> Math.clamp(number, known, last)));
        return new Bulletin(last, clockMs, waiting, open, changed).pruned();
    }

    private Bulletin pruned() {
        long toldToAll = told.values().stream().mapToLong(mark -> mark).min().orElse(last);
        return new Bulletin(
                last,
                clockMs,
                waiting.stream().filter(news -> news.number() > toldToAll).toList(),
                open,
                told);
    }

    /** Returns a copy with a record appended. @param incident the id of the incident it belongs to, 0 for a standalone event, or -1 if it starts an incident */
    Bulletin with(Happening what, long atMs, long incident) {
        long number = last + 1;
        News news = new News(number, atMs, what, incident < 0 ? number : incident);
        List<News> all = new ArrayList<>(waiting);
        all.add(news);
        List<News> kept =
                all.size() <= MAX_WAITING ? all : all.subList(all.size() - MAX_WAITING, all.size());
        return new Bulletin(number, Math.max(clockMs, atMs), kept, open, told);
    }

    /** Returns a copy with the open incidents replaced. */
    Bulletin withOpen(List<Incident> changed) {
        List<Incident> kept =
                changed.size() <= MAX_OPEN
                        ? changed
                        : changed.subList(changed.size() - MAX_OPEN, changed.size());
        return new Bulletin(last, clockMs, waiting, kept, told);
    }

    Bulletin without(Incident ended) {
        return withOpen(open.stream().filter(each -> each.id() != ended.id()).toList());
    }

    /** Returns a copy in which the given incident replaces the one with the same id. */
    Bulletin with(Incident changed) {
        return withOpen(
                open.stream().map(each -> each.id() == changed.id() ? changed : each).toList());
    }

    Bulletin begun(Incident incident) {
        List<Incident> all = new ArrayList<>(open);
        all.add(incident);
        return withOpen(all);
    }
}
