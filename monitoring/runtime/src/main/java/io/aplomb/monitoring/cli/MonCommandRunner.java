package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.monitoring.model.AlertPeriod.Trigger;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.node.MonitorNode;
import io.aplomb.monitoring.watch.Input;
import io.aplomb.monitoring.watch.ServiceView;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Executor for moncmd(1) commands against the running monitoring. Thread-safe. */
final class MonCommandRunner {

    static final String USAGE =
            """
            Usage: aplomb moncmd [--state DIR] COMMAND
            Sends a command to a running aplomb mon, using the syntax of Mon's moncmd.

              list opstatus|failures|disabled   service status
              list alerthist|failurehist        recent alerts and failures
              list state                        whether checks are running
              ack GROUP SERVICE COMMENT         suppress alerts until the service recovers
              disable|enable service GROUP SERVICE
              disable|enable watch GROUP
              disable|enable host HOST...
              test monitor GROUP SERVICE        check the service now
              test alert|upalert|startupalert|ackalert|disablealert GROUP SERVICE STATUS PERIOD
              stop | start                      stop or resume all checks
              reset                             reload the configuration
            """;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT);

    private final MonitorNode node;
    private final MonReload reload;

    MonCommandRunner(MonitorNode node, MonReload reload) {
        this.node = node;
        this.reload = reload;
    }

    /**
     * Executes a command.
     *
     * @param author the user who issued it
     */
    ActionOutcome execute(List<String> arguments, String author) {
        String[] padded =
                Arrays.copyOf(arguments.toArray(String[]::new), Math.max(5, arguments.size()));
        Arrays.setAll(padded, i -> padded[i] == null ? "" : padded[i]);
        return switch (padded[0]) {
            case "list" -> list(padded[1]);
            case "ack" -> {
                String comment =
                        String.join(
                                " ",
                                arguments.subList(Math.min(3, arguments.size()), arguments.size()));
                yield node.execute(
                        new Input.Acknowledge(
                                new ServiceName(padded[1], padded[2]),
                                comment.isEmpty() ? author : author + ": " + comment));
            }
            case "enable", "disable" -> setEnabled(arguments, padded[0].equals("enable"), author);
            case "test" -> test(padded, arguments);
            case "start", "stop" -> node.execute(new Input.Run(padded[0].equals("start")));
            case "reset" -> reload.reload();
            default -> unknown(arguments);
        };
    }

    private static ActionOutcome unknown(List<String> arguments) {
        return new ActionOutcome(
                false, "'%s' is not understood\n%s".formatted(String.join(" ", arguments), USAGE));
    }

    private ActionOutcome setEnabled(List<String> arguments, boolean enabled, String author) {
        if (arguments.size() == 4 && arguments.get(1).equals("service")) {
            ServiceName name = new ServiceName(arguments.get(2), arguments.get(3));
            return node.execute(new Input.EnableService(name, enabled, author));
        }
        if (arguments.size() == 3 && arguments.get(1).equals("watch")) {
            return node.execute(new Input.EnableWatch(arguments.get(2), enabled));
        }
        if (arguments.size() > 2 && arguments.get(1).equals("host")) {
            List<ActionOutcome> outcomes = new ArrayList<>();
            for (String host : arguments.subList(2, arguments.size())) {
                outcomes.add(node.execute(new Input.EnableHost(host, enabled)));
            }
            return new ActionOutcome(
                    outcomes.stream().allMatch(ActionOutcome::done),
                    outcomes.stream().map(ActionOutcome::text).collect(Collectors.joining("\n")));
        }
        return unknown(arguments);
    }

    private ActionOutcome test(String[] padded, List<String> arguments) {
        ServiceName name = new ServiceName(padded[2], padded[3]);
        if (padded[1].equals("monitor")) {
            return node.execute(new Input.TestMonitor(name));
        }
        Optional<Trigger> trigger =
                Arrays.stream(Trigger.values())
                        .filter(each -> each.keyword().equals(padded[1]))
                        .findFirst();
        if (trigger.isEmpty() || arguments.size() < 6 || !padded[4].matches("\\d{1,3}")) {
            return unknown(arguments);
        }
        String period = String.join(" ", arguments.subList(5, arguments.size()));
        return node.execute(
                new Input.TestAlert(name, trigger.get(), Integer.parseInt(padded[4]), period));
    }

    private ActionOutcome list(String what) {
        return switch (what) {
            case "opstatus" -> services("");
            case "failures" -> services("down");
            case "disabled" -> services("disabled");
            case "alerthist" -> new ActionOutcome(true, String.join("\n", node.alertHistory()));
            case "failurehist" -> new ActionOutcome(true, String.join("\n", node.failureHistory()));
            case "state" ->
                    new ActionOutcome(
                            true, "scheduler " + (node.isRunning() ? "running" : "stopped"));
            default -> unknown(List.of("list", what));
        };
    }

    /**
     * Lists services.
     *
     * @param state the state to filter by, or empty for all
     */
    private ActionOutcome services(String state) {
        return new ActionOutcome(
                true,
                node.views().stream()
                        .filter(view -> state.isEmpty() || view.state().equals(state))
                        .map(MonCommandRunner::line)
                        .collect(Collectors.joining("\n")));
    }

    private static String line(ServiceView view) {
        String since =
                view.sinceMs() == 0
                        ? "-"
                        : TIME.format(
                                Instant.ofEpochMilli(view.sinceMs())
                                        .atZone(ZoneId.systemDefault()));
        String acknowledgement =
                view.acknowledged().isEmpty() ? "" : " [" + view.acknowledged() + "]";
        return "%-8s  %-19s  %s  %s%s"
                .formatted(view.state(), since, view.name(), view.summary(), acknowledgement);
    }
}
