package io.aplomb.storage.backup.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Member;
import io.aplomb.linux.ProcessTable;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.RepositoryLock;
import io.aplomb.storage.backup.Retention;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.restic.RepositoryKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The removal of abandoned locks and unneeded snapshots. No other run of the cluster uses the
 * repository meanwhile, so none can place a lock between the examination and the removal.
 */
record Cleaning(RunContext context) {
    private static final Logger LOG = LoggerFactory.getLogger(Cleaning.class);

    String run() throws IOException, InterruptedException {
        context.task().step("examining the locks");
        removeAbandonedLocks();
        if (context.destination().isAppendOnly()) {
            return "no snapshot is removed from an append-only repository";
        }
        removePreviousKey();
        List<Snapshot> all = context.restic().snapshots();
        List<Snapshot> unneeded = new ArrayList<>();
        for (Job job : context.local().store().catalog().jobsOf(context.destination().name())) {
            List<Snapshot> own = Retention.unneeded(job, context.destination(), all);
            // The last description may name only the backups that are about to be removed.
            if (own.stream().anyMatch(each -> each.is(Snapshot.Kind.BASE))) {
                context.describe(job);
            }
            unneeded.addAll(own);
        }
        context.task().step("removing %d snapshot(s)".formatted(unneeded.size()));
        context.restic().remove(unneeded);
        return "%d snapshot(s) removed".formatted(unneeded.size());
    }

    /** Ends a change of the password, once the new key has been exported. */
    private void removePreviousKey() throws IOException, InterruptedException {
        NodeContext local = context.local();
        String name = context.destination().name();
        String secret = Destination.previousKeySecret(name);
        if (local.node().state().secrets().containsKey(secret)) {
            RepositoryKeys keys = new RepositoryKeys(context.restic());
            String previous = local.secrets().value(secret);
            if (!previous.equals(keys.current())
                    && local.store()
                            .catalog()
                            .destination(name)
                            .filter(Destination::keyExported)
                            .isPresent()) {
                context.task().step("removing the previous key");
                keys.remove(previous);
                local.store().submit(new Command.RemoveSecret(secret));
            }
        }
    }

    void removeAbandonedLocks() throws IOException, InterruptedException {
        List<RepositoryLock> locks = context.restic().locks();
        for (RepositoryLock lock : locks) {
            if (!lock.isAbandoned(owner(lock), System.currentTimeMillis())) {
                throw new IOException(
                        "the repository is locked by process %d on %s"
                                .formatted(lock.pid(), lock.host()));
            }
        }
        if (!locks.isEmpty()) {
            context.restic().removeLocks();
            LOG.info("{}: removed the abandoned locks {}", context.destination().name(), locks);
        }
    }

    /**
     * Returns what the machines know about the owner of a lock. Several machines may have the same
     * host name, so all are asked.
     */
    private RepositoryLock.Owner owner(RepositoryLock lock) {
        ClusterState state = context.local().node().state();
        Set<RepositoryLock.Owner> answers = EnumSet.noneOf(RepositoryLock.Owner.class);
        for (Member member : state.membership().members()) {
            if (state.isUp(member.name())) {
                try {
                    answers.add(context.local().peers().owner(member.name(), lock));
                } catch (IOException _) {
                    return RepositoryLock.Owner.UNKNOWN;
                }
            } else if (shortName(member.name()).equals(shortName(lock.host()))) {
                answers.add(RepositoryLock.Owner.OFFLINE);
            }
        }
        return Stream.of(
                        RepositoryLock.Owner.RUNNING,
                        RepositoryLock.Owner.OFFLINE,
                        RepositoryLock.Owner.EXITED)
                .filter(answers::contains)
                .findFirst()
                .orElse(RepositoryLock.Owner.UNKNOWN);
    }

    private static String shortName(String host) {
        return host.split("\\.", 2)[0];
    }

    /** Returns what this machine knows of the process that has placed a lock. */
    static RepositoryLock.Owner localOwner(RepositoryLock lock) throws IOException {
        if (!Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).contains(lock.host())) {
            return RepositoryLock.Owner.UNKNOWN;
        }
        return ProcessTable.running(lock.pid())
                        .filter(process -> process.name().contains("restic"))
                        .isPresent()
                ? RepositoryLock.Owner.RUNNING
                : RepositoryLock.Owner.EXITED;
    }
}
