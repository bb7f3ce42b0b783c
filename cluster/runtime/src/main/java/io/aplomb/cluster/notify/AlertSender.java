package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.alert.AlertFormatter;
import java.time.ZoneId;

/**
 * Identity of the cluster node that sends an alert. @param cluster the cluster name @param
 * clusterId the unique cluster ID @param node the name of the sending node @param zone the time
 * zone for times in messages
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

    /** Returns an ID that is the same for every attempt to deliver this message, from any node. */
    String deliveryId(AlertMessage message) {
        return clusterId + '-' + message.incident() + '-' + message.records().getLast().number();
    }
}
