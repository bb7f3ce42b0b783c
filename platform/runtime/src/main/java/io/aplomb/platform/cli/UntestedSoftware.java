package io.aplomb.platform.cli;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.platform.apply.Cluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The machines' software with which Aplomb has not been tested. Each answer needs a new connection
 * and a program, so all machines are asked at once, while the command compiles the file.
 */
final class UntestedSoftware {
    /** Longer than a machine's own limit for the query. */
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final Map<String, List<String>> answers = new ConcurrentHashMap<>();
    private final Thread asking = Thread.ofPlatform().daemon().unstarted(this::askAll);

    private UntestedSoftware(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Begins to ask, without waiting. */
    static UntestedSoftware ask(Cluster cluster) {
        UntestedSoftware untested = new UntestedSoftware(cluster);
        untested.asking.start();
        return untested;
    }

    /** Returns a machine's answer, and asks it again if it has given none. */
    List<String> on(String machine) throws IOException, InterruptedException {
        asking.join();
        List<String> known = answers.get(machine);
        return known == null ? cluster.machine(machine).untested() : known;
    }

    private void askAll() {
        PlatformSnapshot snapshot;
        try {
            snapshot = cluster.snapshot();
        } catch (IOException _) {
            return; // the command meets the same failure, and reports it
        }
        List<Callable<Boolean>> calls = new ArrayList<>();
        for (MachineStatus each : snapshot.machines()) {
            String name = each.name();
            if (snapshot.cluster() != null && each.reachable()) {
                calls.add(() -> answers.put(name, cluster.machine(name).untested()) == null);
            }
        }
        var _ = ParallelCalls.invokeAll(calls, LIMIT);
    }
}
