package io.aplomb.cluster.alert;

import io.aplomb.cluster.alert.Happening.Turned;
import java.util.List;
import java.util.Locale;

/** One notification to a recipient, covering one or more records. Immutable. @param incident the id of the incident it is about, or 0 for standalone events @param news the records in chronological order; never empty */
public record Message(Status status, long incident, List<News> news) {

    /** The kind of notification. */
    public enum Status {
        /** A failure started an incident. */
        ALARM,
        /** An open incident had further consequences. */
        UPDATE,
        /** The resources of a lost node run elsewhere; the node is still away. */
        RESTORED,
        /** The incident is resolved. */
        RECOVERED,
        /** An event that is not a failure. */
        NOTICE;

        /** Returns the lower-case name passed to scripts and webhooks. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Copies the list and rejects an empty one. */
    public Message {
        news = List.copyOf(news);
        if (news.isEmpty()) {
            throw new IllegalArgumentException("a message needs at least one record");
        }
    }

    /** Creates a message for a single event. */
    public static Message of(News news) {
        return new Message(
                news.isCause() ? Status.ALARM : Status.NOTICE, news.incident(), List.of(news));
    }

    /** Returns the main record: the last incident transition, or else the first record. */
    public News head() {
        return news.reversed().stream()
                .filter(each -> each.what() instanceof Turned)
                .findFirst()
                .orElse(news.getFirst());
    }
}
