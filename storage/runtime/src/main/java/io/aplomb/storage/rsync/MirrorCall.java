package io.aplomb.storage.rsync;

import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One run of a subcommand of {@code aplomb mirror}. Not thread-safe. */
record MirrorCall(ToolCall call, Arguments arguments, MirrorClient peers, ResourceSetup resources) {

    private static final int POLL_MS = 100;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    /** A problem that lasts this long is not part of a start or of a change of direction. */
    private static final int PROBLEM_REPORTS = 15;

    String operand(int index) {
        return arguments.operands().get(index);
    }

    long number(String option, long usual) throws CommandFailure {
        String text = arguments.value(option).orElse(Long.toString(usual));
        if (!text.matches("\\d{1,9}")) {
            throw CommandFailure.because(
                    "%s takes a whole number, not '%s'".formatted(option, text));
        }
        return Long.parseLong(text);
    }

    /** Returns all mirrors, after this node has caught up with the cluster. */
    List<MirrorStore> stores() throws CommandFailure, InterruptedException {
        ClusterNode node = call.cluster().node();
        return MirrorStore.names(call.cluster().committedState()).stream()
                .map(name -> new MirrorStore(node, name))
                .toList();
    }

    /** Returns the mirror that the first operand names. */
    MirrorStore store() throws CommandFailure, InterruptedException {
        List<String> names = stores().stream().map(MirrorStore::name).toList();
        if (!names.contains(operand(0))) {
            throw CommandFailure.because(
                    "there is no mirror '%s'".formatted(operand(0)),
                    names.isEmpty()
                            ? "  create one: aplomb mirror create"
                            : "  " + Suggestions.advice(operand(0), names));
        }
        return new MirrorStore(call.cluster().node(), operand(0));
    }

    /** Prints a value as JSON, or else a text, and returns the exit code 0. */
    int print(Object value, String text) {
        call.print(arguments.has(Subcommands.JSON) ? PlatformJson.write(value) + "\n" : text);
        return 0;
    }

    /** Prints the state in which a command has left a mirror, and returns the exit code 0. */
    int finish(MirrorStore store) {
        MirrorStatus status = MirrorStatuses.collect(store, peers);
        return print(status, MirrorStatuses.text(status));
    }

    /** A condition that may have to ask a node. */
    interface Condition {
        boolean holds() throws IOException;
    }

    /** Waits for a condition and prints the progress, until the mirror has a lasting problem. */
    void await(MirrorStore store, Condition condition)
            throws CommandFailure, IOException, InterruptedException {
        long reportedNs = System.nanoTime();
        int problems = 0;
        while (!condition.holds()) {
            Thread.sleep(POLL_MS);
            if (System.nanoTime() - reportedNs > PROGRESS_INTERVAL.toNanos()) {
                MirrorStatus status = MirrorStatuses.collect(store, peers);
                if (!status.progress().isEmpty()) {
                    call.warn(List.of(status.progress()));
                }
                problems =
                        status.problems().isEmpty() || !status.progress().isEmpty()
                                ? 0
                                : problems + 1;
                if (problems == PROBLEM_REPORTS) {
                    throw CommandFailure.because(
                            String.join("; ", status.problems()),
                            "  the cluster keeps trying; see: aplomb mirror status "
                                    + store.name());
                }
                reportedNs = System.nanoTime();
            }
        }
    }

    /** Returns the first event of a kind that a mirror has had since an earlier state. */
    static Optional<MirrorEvent> eventSince(Mirror earlier, Mirror now, MirrorEvent.Kind kind) {
        long known = earlier.history().getLast().number();
        return now.history().stream()
                .filter(each -> each.number() > known && each.kind() == kind)
                .findFirst();
    }
}
