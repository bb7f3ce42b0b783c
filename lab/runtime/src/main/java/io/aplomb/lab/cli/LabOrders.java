package io.aplomb.lab.cli;

import io.aplomb.api.event.EventKind;
import io.aplomb.base.Check;
import io.aplomb.host.events.EventJournal;
import io.aplomb.lab.Ground;
import io.aplomb.lab.Lab;
import io.aplomb.lab.cli.LabLine.Answer;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Executes control requests on a running lab and describes the results. Thread-safe. */
final class LabOrders {
    private static final Answer DONE = new Answer(0, "");
    private static final Pattern DELAY = Pattern.compile("([0-9]{1,5})(ms|s)");

    private final Lab lab;
    private final Ground ground;
    private final LabStatus status;
    private final EventJournal journal;
    private final CountDownLatch end;

    /** @param journal records the injected faults @param end counted down when the lab is asked to stop */
    LabOrders(Lab lab, Ground ground, LabStatus status, EventJournal journal, CountDownLatch end) {
        this.lab = lab;
        this.ground = ground;
        this.status = status;
        this.journal = journal;
        this.end = end;
    }

    /** Executes a request: the command name, followed by its arguments. */
    Answer carryOut(List<String> order) {
        List<String> words = order.subList(1, order.size());
        try {
            return switch (order.getFirst()) {
                case "status" -> new Answer(0, status.text());
                case "status-json" -> new Answer(0, status.json());
                case "enter" -> new Answer(0, String.join("\0", entrance(words)));
                case "logs" -> new Answer(0, String.join("\0", logs(words.getFirst())));
                case "down" -> {
                    end.countDown();
                    yield DONE;
                }
                default -> new Answer(0, act(order.getFirst(), words));
            };
        } catch (IOException | IllegalArgumentException refused) {
            return new Answer(1, String.valueOf(refused.getMessage()));
        }
    }

    /** Performs an action and records it in the timeline as the cause of what follows. */
    private String act(String order, List<String> words) throws IOException {
        long beganNs = System.nanoTime();
        String done =
                switch (order) {
                    case "heal" -> heal();
                    case "cut" -> cut(words);
                    case "slow" -> slow(lab.machine(words.getFirst()), words.getLast());
                    default -> onTarget(order, words.getFirst());
                };
        String said = "aplomb lab %s %s".formatted(order, String.join(" ", words)).strip();
        journal.tell(beganNs, EventKind.ACT, said, "", Map.of());
        return done;
    }

    private String onTarget(String order, String target) throws IOException {
        int slash = target.indexOf('/');
        if (slash < 0) {
            return PowerOrders.machine(order, lab.machine(target));
        }
        LabMachine machine = lab.machine(target.substring(0, slash));
        return PowerOrders.service(order, target, machine.services().named(afterSlash(target)));
    }

    private static String afterSlash(String target) {
        return target.substring(target.indexOf('/') + 1);
    }

    private String heal() throws IOException {
        lab.heal();
        return "all cables are connected, and no frames are dropped or delayed";
    }

    private String slow(LabMachine machine, String words) throws IOException {
        Matcher delay = DELAY.matcher(words);
        Check.argument(delay.matches(), "'%s' is not a delay; write 100ms or 2s".formatted(words));
        long count = Long.parseLong(delay.group(1));
        Duration each =
                delay.group(2).equals("s") ? Duration.ofSeconds(count) : Duration.ofMillis(count);
        lab.slow(machine, each);
        return "each frame to %s and from it takes %d ms longer"
                .formatted(machine.name(), each.toMillis());
    }

    /** Handles {@code cut [--one-way] [--network NAME] MACHINE [MACHINE]}. */
    private String cut(List<String> order) throws IOException {
        List<String> words = new ArrayList<>(order);
        boolean oneWay = words.remove("--one-way");
        int option = words.indexOf("--network");
        String network = "";
        if (option >= 0) {
            words.remove(option);
            network = words.remove(option);
        }
        LabMachine one = lab.machine(words.getFirst());
        List<Integer> networks = network.isEmpty() ? one.networks() : List.of(lab.network(network));
        if (words.size() == 1) {
            if (network.isEmpty()) {
                lab.isolate(one);
            } else {
                lab.unplug(one, networks.getFirst());
            }
            return one.name() + " is cut off" + on(network);
        }
        LabMachine other = lab.machine(words.get(1));
        for (int each : networks) {
            lab.loseFrames(one, other, each);
            if (!oneWay) {
                lab.loseFrames(other, one, each);
            }
        }
        return (oneWay
                                ? "what %s sends to %s is lost"
                                : "%s and %s do not reach each other any more")
                        .formatted(one.name(), other.name())
                + on(network);
    }

    private static String on(String network) {
        return network.isEmpty() ? "" : " on '" + network + "'";
    }

    /** Returns the command that runs a program on a machine from the user's own terminal. */
    private List<String> entrance(List<String> order) throws IOException {
        LabMachine machine = lab.machine(order.getFirst());
        if (!machine.isOn()) {
            throw new IOException(machine.name() + " is off");
        }
        List<String> command = new ArrayList<>(machine.entering(ground.entryOptions()));
        command.addAll(machine.words(order.subList(1, order.size())));
        return command;
    }

    /** Returns the log files of one service, or of all services of a machine. */
    private List<String> logs(String target) {
        int slash = target.indexOf('/');
        LabMachine machine = lab.machine(slash < 0 ? target : target.substring(0, slash));
        List<LabService> services =
                slash < 0
                        ? machine.services().all()
                        : List.of(machine.services().named(afterSlash(target)));
        return services.stream().map(each -> each.logFile().toString()).toList();
    }
}
