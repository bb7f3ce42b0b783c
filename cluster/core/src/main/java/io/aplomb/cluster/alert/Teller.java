package io.aplomb.cluster.alert;

import io.aplomb.cluster.alert.Happening.Turned;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Decides which alerts to deliver next, given the alert log, the recipients and the time. Each recipient receives its alerts one at a time and in order, independently of other recipients. <p>A per-event recipient receives each event separately. A recipient that groups by cause receives a root cause immediately, and its consequences after {@link #QUIET_NS} without a new event. <p>Not thread-safe. */
public final class Teller {
    /** Quiet period after which the collected consequences are delivered. */
    static final long QUIET_NS = 2_000_000_000L;

    /** Maximum delay of a delivery when events keep arriving. */
    static final long LONGEST_NS = 15_000_000_000L;

    /** Delay before the consequences of an unresolved incident are delivered. */
    static final long UNFINISHED_NS = 30_000_000_000L;

    private final Map<String, Long> marks = new HashMap<>();
    private final Set<String> underWay = new HashSet<>();

    /** When this node first saw each record, by record number. */
    private final Map<Long, Long> seenNs = new HashMap<>();

    /** Messages to send to one recipient. @param upTo the number of the last record that this delivery covers */
    public record Delivery(Recipient recipient, List<Message> messages, long upTo) {
        public Delivery {
            messages = List.copyOf(messages);
        }
    }

    /** Returns the deliveries to start now. A recipient gets no further delivery until {@link #finished} or {@link #givenUp} is called. @param recipients the currently enabled recipients @param nowNs the monotonic time */
    public List<Delivery> next(Bulletin bulletin, List<Recipient> recipients, long nowNs) {
        marks.keySet().retainAll(bulletin.told().keySet());
        seenNs.keySet().retainAll(numbers(bulletin));
        bulletin.waiting().forEach(news -> seenNs.putIfAbsent(news.number(), nowNs));
        bulletin.told().forEach((key, mark) -> marks.merge(key, mark, Math::max));
        List<Delivery> deliveries = new ArrayList<>();
        Set<String> silent = new HashSet<>(marks.keySet());
        for (Recipient recipient : recipients) {
            silent.remove(recipient.key());
            if (marks.containsKey(recipient.key()) && !underWay.contains(recipient.key())) {
                tell(bulletin, recipient, nowNs, deliveries);
            }
        }
        silent.forEach(key -> marks.put(key, bulletin.last()));
        return deliveries;
    }

    private static Set<Long> numbers(Bulletin bulletin) {
        Set<Long> numbers = new HashSet<>();
        bulletin.waiting().forEach(news -> numbers.add(news.number()));
        return numbers;
    }

    /** Records that a delivery ended, successfully or not. It is not retried. */
    public void finished(Delivery delivery) {
        underWay.remove(delivery.recipient().key());
        marks.computeIfPresent(
                delivery.recipient().key(), (_, mark) -> Math.max(mark, delivery.upTo()));
    }

    /** Records that a delivery was abandoned. Another node, or this one, will send it later. */
    public void givenUp(Delivery delivery) {
        underWay.remove(delivery.recipient().key());
    }

    /** Returns the delivery offsets that are ahead of the replicated log; empty if all are committed. */
    public Map<String, Long> untold(Bulletin bulletin) {
        Map<String, Long> ahead = new LinkedHashMap<>();
        bulletin.told()
                .forEach(
                        (key, mark) -> {
                            long known = Math.min(marks.getOrDefault(key, mark), bulletin.last());
                            if (known > mark) {
                                ahead.put(key, known);
                            }
                        });
        return ahead;
    }

    private void tell(
            Bulletin bulletin, Recipient recipient, long nowNs, List<Delivery> deliveries) {
        long mark = marks.getOrDefault(recipient.key(), 0L);
        List<News> pending =
                bulletin.waiting().stream().filter(news -> news.number() > mark).toList();
        if (pending.isEmpty()) {
            marks.put(recipient.key(), Math.max(mark, bulletin.last()));
            return;
        }
        Delivery delivery =
                recipient.byCause()
                        ? byCause(bulletin, recipient, pending, nowNs)
                        : byEvent(recipient, pending);
        if (delivery == null) {
            return;
        }
        if (delivery.messages().isEmpty()) {
            marks.put(recipient.key(), delivery.upTo());
        } else {
            underWay.add(recipient.key());
            deliveries.add(delivery);
        }
    }

    private static Delivery byEvent(Recipient recipient, List<News> pending) {
        for (News news : pending) {
            if (!(news.what() instanceof Turned) && recipient.selection().wants(news.what())) {
                return new Delivery(recipient, List.of(Message.of(news)), news.number());
            }
        }
        return new Delivery(recipient, List.of(), pending.getLast().number());
    }

    /** Returns the next grouped delivery, or null to wait for more events. */
    private @org.jspecify.annotations.Nullable Delivery byCause(
            Bulletin bulletin, Recipient recipient, List<News> pending, long nowNs) {
        Digest digest = new Digest(bulletin, recipient.selection());
        List<News> worth = digest.worth(pending);
        if (worth.isEmpty()) {
            return new Delivery(recipient, List.of(), pending.getLast().number());
        }
        for (int i = 0; i < worth.size(); i++) {
            if (worth.get(i).isCause()) {
                // Deliver the records that precede a root cause first.
                List<News> first = i == 0 ? worth.subList(0, 1) : worth.subList(0, i);
                return new Delivery(recipient, digest.messages(first), first.getLast().number());
            }
        }
        long firstNs = seenNs.getOrDefault(worth.getFirst().number(), nowNs);
        long lastNs = seenNs.getOrDefault(worth.getLast().number(), nowNs);
        boolean due =
                digest.isUnfinished(worth)
                        ? nowNs - firstNs >= UNFINISHED_NS
                        : nowNs - lastNs >= QUIET_NS || nowNs - firstNs >= LONGEST_NS;
        return due
                ? new Delivery(recipient, digest.messages(worth), pending.getLast().number())
                : null;
    }
}
