package io.aplomb.monitoring.node;

import io.aplomb.api.notify.AlertTransports;
import io.aplomb.api.notify.Notification;
import io.aplomb.host.notify.Destination;
import io.aplomb.host.notify.MailMessage;
import io.aplomb.host.notify.MailSender;
import io.aplomb.host.notify.NotificationService;
import io.aplomb.host.notify.RetryPolicy;
import io.aplomb.host.notify.UndeliveredException;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.watch.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Built-in alerts, which need no external scripts. Their arguments are recipients and {@code
 * name=value} options, the same options as for cluster alerts.
 */
final class BuiltInAlerts implements AutoCloseable {

    private static final Map<String, String> TRANSPORTS =
            new TreeMap<>(
                    Map.of(
                            "mail.alert",
                            AlertTransports.MAIL,
                            "webhook.alert",
                            AlertTransports.WEBHOOK,
                            "snmp.alert",
                            AlertTransports.SNMP,
                            "syslog.alert",
                            "",
                            "file.alert",
                            "",
                            MachineAlerts.HEALTH,
                            "",
                            MachineAlerts.SHUTDOWN,
                            ""));

    private static final Logger LOG = LoggerFactory.getLogger(BuiltInAlerts.class);
    private static final long DELIVERY_TIMEOUT_MS = 30_000;
    private static final long LOGGER_MS = 10_000;

    private final NotificationService notifications = new NotificationService();
    private final String node;
    private final NodeAttributes attributes;

    BuiltInAlerts(String node, NodeAttributes attributes) {
        this.attributes = attributes;
        this.node = node;
    }

    static List<String> names() {
        return List.copyOf(TRANSPORTS.keySet());
    }

    static boolean has(String program) {
        return TRANSPORTS.containsKey(program);
    }

    /**
     * Parsed arguments of an alert.
     *
     * @param subject replacement for the summary, or empty
     */
    private record AlertArguments(List<String> to, Map<String, String> options, String subject) {

        /**
         * Parses the arguments, including {@code -S subject} and {@code -f from} of Mon's
         * mail.alert and {@code -d} of its file.alert.
         */
        static AlertArguments of(List<String> arguments) {
            List<String> to = new ArrayList<>();
            Map<String, String> options = new LinkedHashMap<>();
            for (int i = 0; i < arguments.size(); i++) {
                String argument = arguments.get(i);
                int equals = argument.indexOf('=');
                if (argument.matches("-[Sfd]") && i + 1 < arguments.size()) {
                    options.put(argument, arguments.get(++i));
                } else if (equals > 0
                        && argument.substring(0, equals).matches("[a-z][a-zA-Z.-]*")) {
                    options.put(argument.substring(0, equals), argument.substring(equals + 1));
                } else {
                    to.add(argument);
                }
            }
            String subject = options.getOrDefault("-S", "");
            options.remove("-S");
            if (options.containsKey("-f")) {
                options.put("from", options.getOrDefault("-f", ""));
                options.remove("-f");
            }
            return new AlertArguments(to, options, subject);
        }
    }

    /** Returns the error in an alert's arguments, or an empty string if they are valid. */
    static String problem(Invocation alert) {
        return switch (alert.program()) {
            case MachineAlerts.HEALTH -> MachineAlerts.healthProblem(alert.arguments());
            case MachineAlerts.SHUTDOWN -> "";
            default -> messageProblem(alert);
        };
    }

    private static String messageProblem(Invocation alert) {
        AlertArguments arguments = AlertArguments.of(alert.arguments());
        String transport = TRANSPORTS.getOrDefault(alert.program(), "");
        if (arguments.to().isEmpty() && !alert.program().equals("syslog.alert")) {
            return alert.program().equals("file.alert")
                    ? "specify the file to write to"
                    : "specify a recipient";
        }
        for (String option : arguments.options().keySet()) {
            if (!transport.isEmpty() && !AlertTransports.supports(transport, option)) {
                return "unknown option %s=; the options are %s"
                        .formatted(option, String.join(" ", AlertTransports.options(transport)));
            }
        }
        return "";
    }

    /**
     * Sends an alert.
     *
     * @throws IOException if it cannot be delivered
     */
    void send(Effect.RunAlert alert) throws IOException, InterruptedException {
        AlertArguments arguments = AlertArguments.of(alert.alert().arguments());
        Effect.RunAlert effective =
                arguments.subject().isEmpty() ? alert : withSummary(alert, arguments.subject());
        String transport = TRANSPORTS.getOrDefault(alert.alert().program(), "");
        switch (alert.alert().program()) {
            case "mail.alert" -> {
                Destination server =
                        new Destination(transport, "", arguments.options(), DELIVERY_TIMEOUT_MS);
                MailMessage mail = ServiceAlertMessages.mail(effective);
                deliver(() -> MailSender.send(server, arguments.to(), node, mail));
            }
            case MachineAlerts.HEALTH -> MachineAlerts.setHealth(alert, attributes);
            case MachineAlerts.SHUTDOWN -> MachineAlerts.shutDown(alert);
            case "syslog.alert" -> log(effective);
            case "file.alert" -> write(effective, arguments);
            default -> {
                String language = arguments.options().getOrDefault("lang", "en");
                Notification notification =
                        ServiceAlertMessages.notification(effective, node, language);
                for (String to : arguments.to()) {
                    Destination destination =
                            new Destination(
                                    transport, to, arguments.options(), DELIVERY_TIMEOUT_MS);
                    deliver(() -> notifications.send(destination, notification));
                }
            }
        }
    }

    private static void deliver(RetryPolicy.Attempt attempt)
            throws IOException, InterruptedException {
        try {
            RetryPolicy.DEFAULT.run(
                    attempt,
                    (failure, delay) -> {
                        LOG.warn("retrying an alert: {}", failure.getMessage());
                        // Each alert has its own virtual thread, which its owner interrupts
                        // on shutdown.
                        Thread.sleep(delay);
                        return true;
                    });
        } catch (UndeliveredException failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static Effect.RunAlert withSummary(Effect.RunAlert alert, String summary) {
        int end = alert.input().indexOf('\n');
        String rest = end < 0 ? "" : alert.input().substring(end);
        return new Effect.RunAlert(
                alert.service(),
                alert.kind(),
                alert.flag(),
                alert.alert(),
                alert.hosts(),
                alert.atMs(),
                alert.environment(),
                summary + rest);
    }

    private static String line(Effect.RunAlert alert) {
        return "%s %s %s"
                .formatted(alert.kind(), alert.service(), ServiceAlertMessages.summary(alert));
    }

    private static void log(Effect.RunAlert alert) throws IOException, InterruptedException {
        String level = alert.kind().equals("up") ? "daemon.notice" : "daemon.alert";
        List<String> arguments = List.of("logger", "-t", "mon", "-p", level, "--", line(alert));
        ProcessRunner.Result result = MonScript.run(arguments, Map.of(), "", LOGGER_MS);
        if (result.status() != 0) {
            throw new IOException(result.output().strip());
        }
    }

    /** Appends the alert to a file in the format of Mon's file.alert. */
    private static void write(Effect.RunAlert alert, AlertArguments arguments) throws IOException {
        int end = alert.input().indexOf('\n');
        String text =
                "%s %s %s %d %s\nDESCR=%s\nOPSTATUS=%s\n%s.\n"
                        .formatted(
                                alert.kind(),
                                alert.service().group(),
                                alert.service().service(),
                                alert.atMs() / 1000,
                                ServiceAlertMessages.summary(alert),
                                alert.environment().getOrDefault("MON_DESCRIPTION", ""),
                                alert.environment().getOrDefault("MON_OPSTATUS", ""),
                                end < 0 ? "" : alert.input().substring(end + 1));
        Path file =
                Path.of(arguments.options().getOrDefault("-d", ""))
                        .resolve(arguments.to().getFirst());
        Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    @Override
    public void close() {
        notifications.close();
    }
}
