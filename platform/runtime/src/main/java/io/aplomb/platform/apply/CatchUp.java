package io.aplomb.platform.apply;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * The return of a machine that has a {@link Backlog}. It can be repeated after an interruption.
 *
 * @param cluster the cluster as any machine sees it; for {@link #run}, as the returning one does
 */
public record CatchUp(Cluster cluster, String machine) {
    /** The copy of a release from another machine to the returning one. */
    public interface Transfer {
        /** Copies the release completely, or fails. */
        void fetch(String from, Artifact artifact) throws IOException, InterruptedException;
    }

    /** Returns the name under which it holds the lock. */
    static String command(String machine) {
        return "daemon (updating %s)".formatted(machine);
    }

    /**
     * Gets what the current versions need, lets the applications run, and then gets the earlier
     * versions for {@code app rollback}. The lock keeps {@code apply} from building at the same
     * time.
     */
    public void run(Transfer transfer) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock(command(machine))) {
            MachineClient local = cluster.local();
            Backlog backlog = local.read(RunValue.BACKLOG);
            Set<String> inUse = Artifact.digestsIn(local.state().cib());
            local.read(RunValue.REVISIONS)
                    .last(machine)
                    .ifPresent(desired ->
                            desired.artifacts()
                                    .getOrDefault(machine, Set.of())
                                    .forEach(artifact -> inUse.add(artifact.digest())));
            for (Step step : backlog.retaining(inUse).of(machine)) {
                try {
                    perform(step, transfer);
                } catch (IOException failed) {
                    throw new IOException(
                            "cannot %s: %s".formatted(step.description(), failed.getMessage()),
                            failed);
                }
            }
            admit();
            Set<String> released = local.applications().history().digests();
            for (Step step : backlog.retaining(released).of(machine)) {
                try {
                    perform(step, transfer);
                } catch (IOException failed) {
                    cluster.report(
                            "Warning: cannot %s: %s"
                                    .formatted(step.description(), failed.getMessage()));
                }
            }
            local.update(RunValue.BACKLOG, known -> known.without(machine));
        }
    }

    private void perform(Step step, Transfer transfer) throws IOException, InterruptedException {
        if (step instanceof Step.CreateAccount it) {
            cluster.machine(machine).createAccount(it.account());
        } else if (step instanceof Step.Upload it && !has(machine, it.artifact().path())) {
            fetch(it.artifact(), transfer);
        } else if (step instanceof Step.RunBuild it && !has(machine, it.build().sign())) {
            new TaskRunner(cluster, cluster::report).build(machine, it.build());
        }
    }

    private boolean has(String holder, String sign) throws IOException {
        return cluster.machine(holder).present(List.of(sign)).contains(sign);
    }

    private void fetch(Artifact artifact, Transfer transfer)
            throws IOException, InterruptedException {
        IOException problem =
                new IOException("no machine that is online has it; run: aplomb apply");
        for (MachineStatus other : cluster.snapshot().machines()) {
            try {
                if (other.reachable() && has(other.name(), artifact.path())) {
                    transfer.fetch(other.name(), artifact);
                    return;
                }
            } catch (IOException failed) {
                problem = failed;
            }
        }
        throw problem;
    }

    /** Lets the applications run on the machine, and lets its balancer use the other instances. */
    private void admit() throws IOException {
        Element cib = new Observer(cluster).cib();
        Set<String> pending = new Observer(cluster).journal().pendingInstances();
        for (Instance instance : Instance.all(cib)) {
            if (!pending.contains(instance.id())) {
                new Instances(cluster, cluster::report).readmit(instance, machine);
            }
        }
        if (Definition.find(cib, Backlog.banId(machine)).isPresent()) {
            new Definitions(cluster).install(new Definition(Backlog.banId(machine), List.of()));
        }
    }

    /**
     * Drops the backlog of a machine that has been given its files directly, or that is removed.
     */
    void cancel() throws IOException {
        if (cluster.local().read(RunValue.BACKLOG).steps().containsKey(machine)) {
            admit();
            cluster.local().update(RunValue.BACKLOG, known -> known.without(machine));
        }
    }
}
