package io.aplomb.monitoring.node;

import io.aplomb.api.notify.ExitCodes;
import io.aplomb.api.notify.Notification;
import io.aplomb.api.notify.Notification.Status;
import io.aplomb.api.notify.NotificationFormatter;
import io.aplomb.host.notify.MailMessage;
import io.aplomb.monitoring.watch.Effect;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Conversion of a service alert to an e-mail, or to a notification for webhooks and SNMP traps. */
final class ServiceAlertMessages {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss", Locale.ENGLISH);
    private static final String OPERATION = "monitor";
    private static final long SECOND_MS = 1000;

    private ServiceAlertMessages() {}

    /**
     * Returns an e-mail in the format of Mon's mail.alert, so that existing mail filters keep
     * working.
     */
    static MailMessage mail(Effect.RunAlert alert) {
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
        return new MailMessage(subject, text, Map.of("X-Mon-Alert", alert.kind()));
    }

    static String summary(Effect.RunAlert alert) {
        return alert.input().lines().findFirst().orElse("");
    }

    /**
     * Returns the alert in the form of a cluster resource failure or recovery, so that one receiver
     * can handle both.
     *
     * @param language the alert's {@code lang} option
     */
    static Notification notification(Effect.RunAlert alert, String node, String language) {
        ZoneId zone = ZoneId.systemDefault();
        NotificationFormatter formatter =
                new NotificationFormatter(NotificationFormatter.isFrench(language), zone);
        String name = alert.service().toString();
        long startS = Long.parseLong(alert.environment().getOrDefault("MON_FIRST_FAILURE", "0"));
        long incident = startS == 0 ? alert.atMs() : startS * SECOND_MS;
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("kind", "resource");
        Status status;
        String line;
        if (alert.kind().equals("up")) {
            status = Status.RECOVERED;
            line = formatter.recovered(name, alert.atMs() - incident);
            fields.put("rsc", name);
            fields.put("desc", "recovered");
        } else {
            int exit = Integer.parseInt(alert.environment().getOrDefault("MON_RETVAL", "0"));
            String outcome = ExitCodes.describe(exit);
            status = exit == 0 ? Status.NOTICE : Status.ALARM;
            line =
                    exit == 0
                            ? formatter.succeeded(name, OPERATION, node, 0)
                            : formatter.failed(name, OPERATION, node, outcome, summary(alert));
            fields.put("node", node);
            fields.put("rsc", name);
            fields.put("task", OPERATION);
            fields.put("interval", "0");
            fields.put("desc", outcome);
            fields.put("status", "0");
            fields.put("rc", Integer.toString(exit));
            fields.put("target_rc", "0");
            fields.put("exec_time", "0");
        }
        Notification.Entry entry = new Notification.Entry(alert.atMs(), alert.atMs(), fields);
        return new Notification(
                new Notification.Origin(node, node, node, zone),
                status,
                incident,
                incident > 0 ? name + "-" + incident : "",
                formatter.subject(status, line),
                formatter.dateLine(alert.atMs())
                        + formatter.eventLine(alert.atMs(), line)
                        + formatter.footer(incident, node, node),
                List.of(entry),
                entry);
    }
}
