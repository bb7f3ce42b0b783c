package io.aplomb.monitoring.node;

import io.aplomb.cluster.alert.AlertEvent;
import io.aplomb.cluster.alert.Incident;
import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.host.notify.SmtpSender;
import io.aplomb.monitoring.watch.Effect;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Conversion of a service alert to an e-mail, or to a message for webhooks and SNMP traps. */
final class ServiceAlertMessages {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss", Locale.ENGLISH);
    private static final long SECOND_MS = 1000;

    private ServiceAlertMessages() {}

    /**
     * Returns an e-mail in the format of Mon's mail.alert, so that existing mail filters keep
     * working.
     */
    static SmtpSender.Content mail(Effect.RunAlert alert) {
        String time =
                TIME.format(Instant.ofEpochMilli(alert.atMs()).atZone(ZoneId.systemDefault()));
        String name = alert.service().group() + '/' + alert.service().service();
        String kind = alert.kind().equals("up") ? "UPALERT" : "ALERT";
        int end = alert.input().indexOf('\n');
        String text =
                """

                Group                 : %s
                Service               : %s
                Time noticed          : %s
                Members               : %s

                Detailed text (if any) follows:
                -------------------------------
                %s
                """
                        .formatted(
                                alert.service().group(),
                                alert.service().service(),
                                time,
                                String.join(" ", alert.hosts()),
                                end < 0 ? "" : alert.input().substring(end + 1));
        String subject = "%s %s: %s (%s)".formatted(kind, name, summary(alert), time);
        return new SmtpSender.Content(subject, text, Map.of("X-Mon-Alert", alert.kind()));
    }

    static String summary(Effect.RunAlert alert) {
        return alert.input().lines().findFirst().orElse("");
    }

    /** Returns the alert in the form of a cluster resource failure or recovery. */
    static AlertMessage message(Effect.RunAlert alert, String node) {
        String name = alert.service().toString();
        long startS = Long.parseLong(alert.environment().getOrDefault("MON_FIRST_FAILURE", "0"));
        long incident = startS == 0 ? alert.atMs() : startS * SECOND_MS;
        if (alert.kind().equals("up")) {
            AlertEvent recovered =
                    new AlertEvent.IncidentTransition(
                            AlertEvent.IncidentOutcome.RECOVERED,
                            Incident.Kind.RESOURCE,
                            name,
                            incident);
            return new AlertMessage(
                    AlertMessage.Status.RECOVERED,
                    incident,
                    List.of(new AlertRecord(alert.atMs(), alert.atMs(), recovered, incident)));
        }
        int exit = Integer.parseInt(alert.environment().getOrDefault("MON_RETVAL", "0"));
        AlertEvent failed =
                new AlertEvent.OperationFinished(
                        node, name, "monitor", 0, exit, 0, 0, 0, summary(alert));
        return new AlertMessage(
                exit == 0 ? AlertMessage.Status.NOTICE : AlertMessage.Status.ALARM,
                incident,
                List.of(new AlertRecord(alert.atMs(), alert.atMs(), failed, incident)));
    }
}
