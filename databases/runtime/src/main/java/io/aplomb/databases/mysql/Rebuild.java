package io.aplomb.databases.mysql;

import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.CopyProgress;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.ChildProcess;
import java.io.IOException;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** The replacement of the data directory by a clone, which is made beside it. Not thread-safe. */
final class Rebuild {
    private static final int NAME_LENGTH = 12;

    private final Instance instance;
    private final Environment environment;
    private final Installation installation;
    private final Account account;

    Rebuild(Instance instance) {
        this.instance = instance;
        this.environment = instance.environment();
        this.installation = instance.installation();
        this.account = installation.account();
    }

    /** Writes diverged transactions to a file and reports it, unless that was done before. */
    void save(Dialect.Divergence divergence) throws IOException, InterruptedException {
        Path directory = installation.sibling("diverged");
        Path file =
                directory.resolve(
                        Accounts.hash(divergence.gtids()).substring(0, NAME_LENGTH) + ".sql");
        if (divergence.command().isEmpty()) {
            environment.diverged(
                    "the transactions up to %s are not on the primary, and their log has been removed"
                            .formatted(divergence.gtids()));
        } else if (!Files.exists(file)) {
            account.createDirectory(directory);
            List<String> command =
                    new ArrayList<>(
                            List.of(
                                    "sh",
                                    "-c",
                                    "f=$1; shift; \"$@\" >\"$f.new\" && sync \"$f.new\" && mv \"$f.new\" \"$f\"",
                                    "sh",
                                    file.toString()));
            command.addAll(divergence.command());
            String _ = account.run(command, Map.of(), "", Instance.LONG_LIMIT);
            environment.diverged(
                    "the transactions %s are not on the primary, and were saved in %s"
                            .formatted(divergence.gtids(), file));
        }
    }

    /**
     * Stops the server, and replaces its data. The old data stays until {@link
     * #removeReplacedData}.
     */
    void replaceData(Upstream upstream, Session primary) throws IOException, InterruptedException {
        environment.rebuilding();
        if (!instance.isMember()) {
            instance.shutDown(); // a service manager would restart it after SIGKILL
        }
        instance.kill();
        Path work = installation.sibling("aplomb-clone");
        remove(work);
        account.createDirectory(work);
        Path copy;
        try (CopyProgress _ = CopyProgress.watch(work, environment::progress)) {
            copy = copy(upstream, primary);
        } finally {
            instance.kill();
        }
        new DataDirectory(account, copy).write(Marker.IDENTITY, environment.identity());
        if (Files.exists(installation.data())) {
            removeReplacedData();
            setAside(installation.sibling("aplomb-replaced"));
        }
        Path _ = Files.move(copy, installation.data(), StandardCopyOption.ATOMIC_MOVE);
        DataDirectory.sync(Objects.requireNonNull(installation.data().getParent()));
        remove(work);
    }

    /** An overlay file system cannot rename a directory of its lower layer, so mv copies it. */
    void setAside(Path replaced) throws IOException, InterruptedException {
        try {
            Path _ = Files.move(installation.data(), replaced, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException failed) {
            // The directory is incomplete if mv is interrupted, and must not be started then.
            instance.data().remove(Marker.IDENTITY);
            List<String> move =
                    List.of("mv", "-T", installation.data().toString(), replaced.toString());
            if (new ProcessRunner(move)
                            .run(Instance.LONG_LIMIT.toSeconds(), TimeUnit.SECONDS)
                            .status()
                    != 0) {
                throw failed;
            }
        }
    }

    private Path copy(Upstream upstream, Session primary) throws IOException, InterruptedException {
        ScratchServer scratch = instance.scratch();
        Dialect dialect = instance.dialect();
        String _ = account.run("mkdir", "-m", "700", scratch.data().toString());
        dialect.createSystemTables(scratch.data());
        environment.processes().start(account, scratch.command(dialect.commonOptions()));
        instance.await(scratch::connect).close();
        Path copy = dialect.copy(upstream, primary, scratch);
        // Only a complete shutdown makes the copy durable.
        if (!environment.processes().isRunning()) {
            throw new IOException("the temporary server has exited during the clone");
        }
        environment.processes().signal(ChildProcess.SIGTERM);
        if (!environment.processes().awaitExit(Instance.LONG_LIMIT)) {
            throw new IOException("the temporary server does not stop");
        }
        return copy;
    }

    void removeReplacedData() throws IOException, InterruptedException {
        remove(installation.sibling("aplomb-replaced"));
    }

    /** The account removes the contents, because it could replace them by links meanwhile. */
    void remove(Path directory) throws IOException, InterruptedException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            account.own(directory);
            String _ =
                    account.run(
                            List.of("find", directory.toString(), "-mindepth", "1", "-delete"),
                            Map.of(),
                            "",
                            Instance.LONG_LIMIT);
            Files.delete(directory);
        }
    }
}
