package io.aplomb.cluster.notify;

import io.aplomb.api.notify.Notification;
import io.aplomb.cluster.alert.AlertFormatter;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.alert.EventFields;
import io.aplomb.cluster.alert.Recipient;
import java.time.ZoneId;

/**
 * Identity of the cluster node that sends an alert.
 *
 * @param cluster the cluster name
 * @param clusterId the unique cluster ID
 * @param node the name of the sending node
 * @param zone the time zone for times in messages
 */
record AlertSender(String cluster, String clusterId, String node, ZoneId zone) {

    private AlertFormatter formatter(Recipient recipient) {
        return new AlertFormatter(
                AlertFormatter.language(recipient.option("lang").orElse("en")), zone);
    }

    /** Returns a one-line summary in the recipient's language. */
    String subject(Recipient recipient, AlertMessage message) {
        return formatter(recipient).subject(message);
    }

    /** Returns the full text in the recipient's language. */
    String text(Recipient recipient, AlertMessage message) {
        return formatter(recipient).text(message, cluster, node);
    }

    /** Converts a message to a notification in the recipient's language. */
    Notification notification(Recipient recipient, AlertMessage message) {
        return new Notification(
                new Notification.Origin(cluster, clusterId, node, zone),
                message.status(),
                message.incident(),
                message.problem(),
                subject(recipient, message),
                text(recipient, message),
                message.records().stream().map(AlertSender::entry).toList(),
                entry(message.mainRecord()));
    }

    private static Notification.Entry entry(AlertRecord alert) {
        return new Notification.Entry(alert.number(), alert.atMs(), EventFields.of(alert.event()));
    }
}
