package io.aplomb.databases.cli;

import io.aplomb.cluster.cli.Arguments;
import io.aplomb.cluster.cli.CommandCall;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.MemberClient;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * One run of a subcommand of {@code aplomb db}. Not thread-safe.
 *
 * @param state the state directory, which has the key for secrets
 */
record DatabaseCall(ResourceSetup resources, Arguments arguments, MemberClient peers, Path state)
        implements CommandCall {
    private static final Pause PAUSE = new Pause(20, 20);

    /** Returns the names of all sets, after this node has caught up with the cluster. */
    List<String> names() throws CommandFailure, InterruptedException {
        return SetStore.names(tool().cluster().committedState());
    }

    SetStore store(String name) throws CommandFailure, InterruptedException {
        List<String> names = names();
        if (!names.contains(name)) {
            throw CommandFailure.noSuch("replica set", name, names, "create one: aplomb db setup");
        }
        return new SetStore(node(), name);
    }

    /** Prints the state in which a command has left a set, and returns the exit code 0. */
    int finish(SetStore store) {
        SetStatus status = SetStatus.collect(store, peers);
        return print(status, status.text());
    }

    /** A condition on a set, which may find that it will never hold. */
    interface Condition {
        boolean holds(ReplicaSet set) throws CommandFailure;
    }

    /** Waits for a condition, and prints the progress of the nodes meanwhile. */
    void await(SetStore store, Duration limit, Condition condition)
            throws CommandFailure, IOException, InterruptedException {
        if (!await(limit, PAUSE, () -> condition.holds(store.set()), () -> steps(store))) {
            throw CommandFailure.because(
                    "the work has not finished within %d s, and goes on"
                            .formatted(limit.toSeconds()),
                    "  see: aplomb db explain " + store.set().name());
        }
    }

    private List<String> steps(SetStore store) {
        return SetStatus.collect(store, peers).members().stream()
                .filter(each -> !each.progress().isEmpty())
                .map(each -> each.node() + ": " + each.progress())
                .toList();
    }
}
