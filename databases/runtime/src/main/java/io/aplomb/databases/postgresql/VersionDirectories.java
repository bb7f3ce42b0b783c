package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.OtherVersion;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.process.ProcessKiller;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * The data directories of the two versions of an upgrade. Only the committed version's data is in
 * its usual place. The other's is beside that place, in {@code DIRECTORY.version-N}, where neither
 * the daemon nor a service manager starts it.
 *
 * @param installation that of the committed version
 */
record VersionDirectories(Environment environment, Installation installation) {
    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    /** Returns the directory in which a version's data is kept while it is not in use. */
    Path kept(int version) {
        return at(version).sibling("version-" + version);
    }

    /** Returns the directory in which the data of a new version is made. */
    Path work(int version) {
        return at(version).sibling("aplomb-upgrade");
    }

    private Installation at(int version) {
        return installation.withData(Installation.dataDirectory(environment, version));
    }

    /** Returns whether a version's data is on this node, in either place. */
    boolean has(OtherVersion other) throws IOException {
        return holds(kept(other.version()), other.identity())
                || holds(at(other.version()).data(), other.identity());
    }

    private boolean holds(Path directory, String identity) throws IOException {
        return !identity.isEmpty()
                && new DataDirectory(installation.withData(directory)).identity().equals(identity);
    }

    /** Stops the other version's server, and puts each version's data where it belongs. */
    void arrange(ReplicaSet set) throws IOException, InterruptedException {
        Optional<OtherVersion> other = set.settings().otherVersion();
        if (other.isPresent() && holds(at(other.get().version()).data(), other.get().identity())) {
            setAside(other.get().version());
        }
        Path own = kept(installation.version());
        if (!Files.exists(installation.data()) && holds(own, set.identity())) {
            killPrograms(own);
            if (other.isPresent()) {
                killPrograms(work(other.get().version()));
            }
            move(own, installation.data());
        }
    }

    /** Stops a version's server, and keeps its data unless that is an unfinished clone. */
    void setAside(int version) throws IOException, InterruptedException {
        Installation located = at(version);
        try (Instance instance = new Instance(environment, located)) {
            instance.stop();
            if (Files.exists(instance.incompleteMarker())) {
                remove(located.data());
                String _ =
                        installation
                                .account()
                                .run("rm", "--", instance.incompleteMarker().toString());
            } else {
                move(located.data(), kept(version));
            }
        }
    }

    /** Renames a directory durably. */
    void move(Path from, Path to) throws IOException, InterruptedException {
        String _ = installation.account().run("mv", "-T", "--", from.toString(), to.toString());
        installation.account().syncDirectory(Objects.requireNonNull(to.getParent()));
    }

    /** Deletes a version's kept data and its work directory, but never the data of the set. */
    void discard(int version) throws IOException, InterruptedException {
        if (holds(kept(version), environment.identity())) {
            throw new IOException(kept(version) + " holds the data of the set");
        }
        remove(work(version));
        remove(kept(version));
    }

    void remove(Path directory) throws IOException, InterruptedException {
        killPrograms(directory);
        installation.account().removeDirectory(directory, Instance.LONG_LIMIT);
    }

    /** Kills the programs that work below a directory. Those of pg_upgrade outlive the daemon. */
    private void killPrograms(Path directory) throws IOException, InterruptedException {
        if (!Files.exists(directory)) {
            return;
        }
        Path real = directory.toRealPath();
        boolean exited =
                ProcessKiller.kill(
                        () ->
                                ProcessTable.pids().stream()
                                        .filter(pid -> worksIn(pid, real))
                                        .toList(),
                        KILL_LIMIT);
        if (!exited) {
            throw new IOException("the processes in %s do not exit".formatted(directory));
        }
    }

    private boolean worksIn(int pid, Path directory) {
        try {
            return ProcessTable.running(pid)
                            .filter(each -> each.name().matches("post(gres|master)|pg_.*"))
                            .isPresent()
                    && installation.account().runs(pid)
                    && Files.readSymbolicLink(Path.of("/proc/" + pid + "/cwd"))
                            .startsWith(directory);
        } catch (IOException _) {
            return false;
        }
    }
}
