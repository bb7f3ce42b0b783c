package io.aplomb.databases.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.cluster.cli.Tool;
import io.aplomb.cluster.cli.ToolCall;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.control.PlatformJson;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One run of a subcommand of {@code aplomb db}. Not thread-safe. */
final class Invocation {
    static final String JSON = "--json";

    private static final long POLL_MS = 20;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final ToolCall call;
    private final MemberClient peers;
    private final Tool pcs;
    private boolean json;

    Invocation(ToolCall call, MemberClient peers, Tool pcs) {
        this.call = call;
        this.peers = peers;
        this.pcs = pcs;
    }

    /** The operands that a subcommand takes, as a text for an error and as a range. */
    record Operands(String usage, int min, int max) {}

    /** Parses the arguments after the subcommand. Every subcommand takes {@code --json}. */
    Arguments parse(Operands operands, Set<String> flags, Set<String> valued)
            throws CommandFailure {
        Set<String> allFlags = new HashSet<>(flags);
        allFlags.add(JSON);
        List<String> line = call.arguments();
        Arguments arguments = Arguments.of(line.subList(1, line.size()), allFlags, valued);
        int count = arguments.operands().size();
        if (count < operands.min() || count > operands.max()) {
            throw CommandFailure.because(
                    "expected: aplomb db %s %s".formatted(line.getFirst(), operands.usage()));
        }
        json = arguments.has(JSON);
        return arguments;
    }

    ToolCall call() {
        return call;
    }

    MemberClient peers() {
        return peers;
    }

    boolean isJson() {
        return json;
    }

    ClusterNode node() throws CommandFailure {
        return call.cluster().node();
    }

    /** Returns the names of all sets, after this node has caught up with the cluster. */
    List<String> names() throws CommandFailure, InterruptedException {
        return SetStore.names(call.cluster().committedState());
    }

    SetStore store(String name) throws CommandFailure, InterruptedException {
        List<String> names = names();
        if (!names.contains(name)) {
            throw CommandFailure.because(
                    "there is no replica set '%s'".formatted(name),
                    names.isEmpty()
                            ? "  create one: aplomb db setup"
                            : "  " + Suggestions.advice(name, names));
        }
        return new SetStore(node(), name);
    }

    ResourceSetup resources() {
        return new ResourceSetup(call, pcs);
    }

    /** Runs a pcs command, and discards its output unless it fails. */
    void pcs(String... arguments) throws CommandFailure, InterruptedException {
        int code = pcs.run(new ToolCall(call.caller(), List.of(arguments), call.cluster()));
        if (code != 0) {
            throw new CommandFailure(code, List.of());
        }
    }

    /** Prints a line of progress. It goes to standard error, which leaves the output to JSON. */
    void progress(String line) {
        call.warn(List.of(line));
    }

    /** Prints the state in which a command has left a set, and returns the exit code 0. */
    int finish(SetStore store) {
        SetStatus status = SetStatus.collect(store, peers);
        call.print(json ? PlatformJson.write(status) + "\n" : status.text());
        return 0;
    }

    /** A condition on a set, which may find that it will never hold. */
    interface Condition {
        boolean holds(ReplicaSet set) throws CommandFailure;
    }

    /** Waits for a condition, and prints the progress of the nodes meanwhile. */
    void await(SetStore store, Duration limit, Condition condition)
            throws CommandFailure, InterruptedException {
        long startNs = System.nanoTime();
        long reportedNs = startNs;
        while (!condition.holds(store.set())) {
            Thread.sleep(POLL_MS);
            if (System.nanoTime() - startNs > limit.toNanos()) {
                throw CommandFailure.because(
                        "the work has not finished within %d s, and goes on"
                                .formatted(limit.toSeconds()),
                        "  see: aplomb db explain " + store.set().name());
            }
            if (System.nanoTime() - reportedNs > PROGRESS_INTERVAL.toNanos()) {
                SetStatus.collect(store, peers).members().stream()
                        .filter(each -> !each.progress().isEmpty())
                        .forEach(each -> progress(each.node() + ": " + each.progress()));
                reportedNs = System.nanoTime();
            }
        }
    }
}
