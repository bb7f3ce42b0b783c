package io.aplomb.monitoring.node;

import io.aplomb.cluster.alert.Happening;
import io.aplomb.cluster.alert.Incident;
import io.aplomb.cluster.alert.Message;
import io.aplomb.cluster.alert.News;
import io.aplomb.host.notify.Post;
import io.aplomb.monitoring.watch.Effect;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Conversion of a service alert to an e-mail, or to a message for webhooks and SNMP traps. */
final class Letters {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE MMM d HH:mm:ss", Locale.ENGLISH);
    private static final long SECOND_MS = 1000;

    private Letters() {}

    /** Returns an e-mail in the format of Mon's mail.alert, so that existing mail filters keep working. */
    static Post.Content letter(Effect.Tell tell) {
        String time = TIME.format(Instant.ofEpochMilli(tell.atMs()).atZone(ZoneId.systemDefault()));
        String name = tell.service().group() + '/' + tell.service().service();
        String kind = tell.kind().equals("up") ? "UPALERT" : "ALERT";
        int end = tell.input().indexOf('\n');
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
                                tell.service().group(),
                                tell.service().service(),
                                time,
                                String.join(" ", tell.hosts()),
                                end < 0 ? "" : tell.input().substring(end + 1));
        String subject = "%s %s: %s (%s)".formatted(kind, name, summary(tell), time);
        return new Post.Content(subject, text, Map.of("X-Mon-Alert", tell.kind()));
    }

    static String summary(Effect.Tell tell) {
        return tell.input().lines().findFirst().orElse("");
    }

    /** Returns the alert in the form of a cluster resource failure or recovery. */
    static Message message(Effect.Tell tell, String node) {
        String name = tell.service().toString();
        long beganS = Long.parseLong(tell.environment().getOrDefault("MON_FIRST_FAILURE", "0"));
        long incident = beganS == 0 ? tell.atMs() : beganS * SECOND_MS;
        if (tell.kind().equals("up")) {
            Happening well =
                    new Happening.Turned(
                            Happening.Turn.RECOVERED, Incident.Kind.RESOURCE, name, incident);
            return new Message(
                    Message.Status.RECOVERED,
                    incident,
                    List.of(new News(tell.atMs(), tell.atMs(), well, incident)));
        }
        int exit = Integer.parseInt(tell.environment().getOrDefault("MON_RETVAL", "0"));
        Happening failed =
                new Happening.Operated(node, name, "monitor", 0, exit, 0, 0, 0, summary(tell));
        return new Message(
                exit == 0 ? Message.Status.NOTICE : Message.Status.ALARM,
                incident,
                List.of(new News(tell.atMs(), tell.atMs(), failed, incident)));
    }
}
