package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.value.CompiledRegex;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.model.CheckStep;
import io.aplomb.balancer.model.CheckStep.Expectation;
import io.aplomb.balancer.model.ConnectOptions;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.model.MailAlerts;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.base.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One email alert as an SMTP dialogue (RFC 5321). The text matches HAProxy's, because mail filters
 * depend on it.
 */
record AlertMail(MailAlerts alerts, String line, ZonedDateTime at) {

    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss Z '('zzz')'", Locale.ENGLISH);

    /**
     * Matches the last line of a reply; earlier lines have a hyphen after the code (RFC 5321
     * section 4.2.1).
     */
    private static final CompiledRegex LAST_LINE =
            Regexes.compile("(?m)^\\d{3}(?:[^-\\n][^\\n]*)?\\n", false);

    /** SMTP replies are short. */
    private static final int BUFFER_BYTES = 4_096;

    /** Returns the check plan that sends the alert through one mailer. */
    CheckPlan to(MailAlerts.Mailer mailer) {
        HealthCheck script =
                new HealthCheck(HealthCheck.Kind.TCP, steps(), false, false, false, null);
        return new CheckPlan(
                mailer.endpoint(),
                ConnectOptions.NONE,
                script,
                null,
                CheckStep.Connect.byDefault(true),
                () -> {
                    throw new IllegalStateException("mailer connections do not use TLS");
                },
                SendProxy.Version.NONE,
                alerts.timeoutMs(),
                alerts.timeoutMs(),
                BUFFER_BYTES,
                null,
                false);
    }

    private List<CheckStep> steps() {
        List<CheckStep> steps = new ArrayList<>();
        expectReply(steps, 220);
        exchange(steps, "HELO " + alerts.hostName(), 250);
        exchange(steps, "MAIL FROM:<" + alerts.sender() + ">", 250);
        exchange(steps, "RCPT TO:<" + alerts.recipient() + ">", 250);
        exchange(steps, "DATA", 354);
        exchange(steps, message(), 250);
        exchange(steps, "QUIT", 221);
        return steps;
    }

    private String message() {
        // The text comes from a server or a check, and line breaks in it would alter the mail's
        // structure.
        String text = line.replaceFirst("\\.$", "").replaceAll("\\p{Cntrl}", " ");
        return String.join(
                "\r\n",
                "From: " + alerts.sender(),
                "To: " + alerts.recipient(),
                "Date: " + DATE.format(at),
                "Subject: [HAProxy Alert] " + text,
                "",
                text,
                "",
                ".");
    }

    private static void exchange(List<CheckStep> steps, String command, int code) {
        byte[] bytes = (command + "\r\n").getBytes(StandardCharsets.ISO_8859_1);
        steps.add(new CheckStep.Send(null, Bytes.of(bytes)));
        expectReply(steps, code);
    }

    /** Adds steps that wait for the last line of a reply and only then check its code. */
    private static void expectReply(List<CheckStep> steps, int code) {
        steps.add(expect(LAST_LINE, 0));
        steps.add(expect(Regexes.compile("(?m)^" + code + "(?:[^-]|$)", false), 1));
    }

    private static CheckStep expect(CompiledRegex pattern, int minBytes) {
        Expectation wanted = new Expectation.TextPattern(pattern);
        return new CheckStep.Expect(
                null, false, wanted, minBytes, null, null, null, null, null, null);
    }
}
