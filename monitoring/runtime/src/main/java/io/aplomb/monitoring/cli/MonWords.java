package io.aplomb.monitoring.cli;

import io.aplomb.api.platform.Outcome;
import io.aplomb.monitoring.model.AlertPeriod.Occasion;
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
final class MonWords {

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

    MonWords(MonitorNode node, MonReload reload) {
        this.node = node;
        this.reload = reload;
    }

    /** Executes a command. @param author the user who issued it */
    Outcome answer(List<String> words, String author) {
        String[] word = Arrays.copyOf(words.toArray(String[]::new), Math.max(5, words.size()));
        Arrays.setAll(word, i -> word[i] == null ? "" : word[i]);
        return switch (word[0]) {
            case "list" -> list(word[1]);
            case "ack" -> {
                String comment =
                        String.join(" ", words.subList(Math.min(3, words.size()), words.size()));
                yield node.say(
                        new Input.Acknowledge(
                                new ServiceName(word[1], word[2]),
                                comment.isEmpty() ? author : author + ": " + comment));
            }
            case "enable", "disable" -> turn(words, word[0].equals("enable"), author);
            case "test" -> test(word, words);
            case "start", "stop" -> node.say(new Input.Run(word[0].equals("start")));
            case "reset" -> reload.reload();
            default -> unknown(words);
        };
    }

    private static Outcome unknown(List<String> words) {
        return new Outcome(
                false, "'%s' is not understood\n%s".formatted(String.join(" ", words), USAGE));
    }

    private Outcome turn(List<String> words, boolean enabled, String author) {
        if (words.size() == 4 && words.get(1).equals("service")) {
            ServiceName name = new ServiceName(words.get(2), words.get(3));
            return node.say(new Input.EnableService(name, enabled, author));
        }
        if (words.size() == 3 && words.get(1).equals("watch")) {
            return node.say(new Input.EnableWatch(words.get(2), enabled));
        }
        if (words.size() > 2 && words.get(1).equals("host")) {
            List<Outcome> outcomes = new ArrayList<>();
            for (String host : words.subList(2, words.size())) {
                outcomes.add(node.say(new Input.EnableHost(host, enabled)));
            }
            return new Outcome(
                    outcomes.stream().allMatch(Outcome::done),
                    outcomes.stream().map(Outcome::text).collect(Collectors.joining("\n")));
        }
        return unknown(words);
    }

    private Outcome test(String[] word, List<String> words) {
        ServiceName name = new ServiceName(word[2], word[3]);
        if (word[1].equals("monitor")) {
            return node.say(new Input.TestMonitor(name));
        }
        Optional<Occasion> occasion =
                Arrays.stream(Occasion.values())
                        .filter(each -> each.keyword().equals(word[1]))
                        .findFirst();
        if (occasion.isEmpty() || words.size() < 6 || !word[4].matches("\\d{1,3}")) {
            return unknown(words);
        }
        String period = String.join(" ", words.subList(5, words.size()));
        return node.say(
                new Input.TestAlert(name, occasion.get(), Integer.parseInt(word[4]), period));
    }

    private Outcome list(String what) {
        return switch (what) {
            case "opstatus" -> services("");
            case "failures" -> services("down");
            case "disabled" -> services("disabled");
            case "alerthist" -> new Outcome(true, String.join("\n", node.alertHistory()));
            case "failurehist" -> new Outcome(true, String.join("\n", node.failureHistory()));
            case "state" ->
                    new Outcome(true, "scheduler " + (node.isRunning() ? "running" : "stopped"));
            default -> unknown(List.of("list", what));
        };
    }

    /** Lists services. @param state the state to filter by, or empty for all */
    private Outcome services(String state) {
        return new Outcome(
                true,
                node.views().stream()
                        .filter(view -> state.isEmpty() || view.state().equals(state))
                        .map(MonWords::line)
                        .collect(Collectors.joining("\n")));
    }

    private static String line(ServiceView view) {
        String since =
                view.sinceMs() == 0
                        ? "-"
                        : TIME.format(
                                Instant.ofEpochMilli(view.sinceMs())
                                        .atZone(ZoneId.systemDefault()));
        String looked = view.acknowledged().isEmpty() ? "" : " [" + view.acknowledged() + "]";
        return "%-8s  %-19s  %s  %s%s"
                .formatted(view.state(), since, view.name(), view.summary(), looked);
    }
}
