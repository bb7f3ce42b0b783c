package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The restart with which a daemon makes an instance or a worker open its shared files again.
 *
 * <p>Nobody attends it, and the machine may die in its course. It therefore stops the resource with
 * a ban that expires. {@code resource restart} would leave the resource disabled.
 *
 * @param id the name of its resource
 * @param machine the one on which it runs
 */
public record Reopening(Cluster cluster, String id, String machine) {
    /** A program that takes longer to stop is started again all the same, when it has ended. */
    private static final Duration BAN = Duration.ofSeconds(60);

    /**
     * Restarts it at once, without draining. That needs no lock, since it changes no definition.
     */
    public void now() throws IOException, InterruptedException {
        cluster.change(new ClusterChange.Ban(id, machine, BAN.toSeconds()));
        Optional<String> _ =
                cluster.poll(
                        BAN,
                        () ->
                                Health.location(cluster.snapshot(), id)
                                        .filter(machine::equals)
                                        .map(_ -> id + " is still running"));
        cluster.change(new ClusterChange.Ban(id, machine, 0));
    }

    /**
     * Drains an instance, restarts it, and returns it to the balancers.
     *
     * @param overdue whether to restart it without draining while a command has the lock. That
     *     command may be waiting for the heal that the instance keeps pending.
     * @return false if it has to wait
     */
    public boolean gently(boolean overdue) throws IOException, InterruptedException {
        Instances instances = new Instances(cluster, cluster::report);
        Optional<Instance> known = instance();
        if (known.isEmpty()) {
            now();
            return true;
        }
        if (instances.lackOfPeer(known.get()).isPresent()) {
            return false;
        }
        RunLock lock;
        try {
            lock = cluster.lock("daemon (restarting %s)".formatted(id));
        } catch (IOException failed) {
            if (CallFailedException.Code.of(failed) != CallFailedException.Code.REFUSED) {
                throw failed;
            }
            if (overdue) {
                now();
            }
            return overdue;
        }
        try (lock) {
            // The former holder of the lock may have changed the definition.
            for (Instance instance : instance().stream().toList()) {
                drained(instances, instance);
            }
        }
        return true;
    }

    private void drained(Instances instances, Instance instance)
            throws IOException, InterruptedException {
        instances.drain(instance);
        try {
            now();
            instances.resume(instance);
        } catch (IOException failed) {
            // The balancers' health checks then decide.
            instances.set(instance, ServerVerb.READY);
            throw failed;
        }
    }

    private Optional<Instance> instance() throws IOException {
        return Instance.all(new Observer(cluster).cib()).stream()
                .filter(each -> each.id().equals(id))
                .findFirst();
    }
}
