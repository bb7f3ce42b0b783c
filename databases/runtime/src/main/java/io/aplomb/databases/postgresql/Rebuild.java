package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.CloneChecks;
import io.aplomb.databases.server.CopyProgress;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The replacement of the local data by a rewind or a clone. Not thread-safe.
 *
 * <p>{@link Instance#incompleteMarker} exists from the first change of the data directory until the
 * server streams again. While it does, the directory is not started, and is cloned anew.
 */
final class Rebuild {
    /** The suffix of the data directory that a clone has replaced. */
    static final String OLD = "aplomb-old";

    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Environment environment;
    private final Instance instance;
    private final Installation installation;
    private final Account account;
    private final Upstream upstream;

    Rebuild(Environment environment, Instance instance, Upstream upstream) {
        this.environment = environment;
        this.instance = instance;
        this.installation = instance.installation();
        this.account = installation.account();
        this.upstream = upstream;
    }

    /** Saves the WAL after the fork, and rewinds. If that is impossible, it clones. */
    void rewind(int timeline, Lsn fork, Lsn end, Follower.Source source)
            throws IOException, InterruptedException {
        environment.rebuilding();
        instance.stop();
        Path saved = installation.sibling("diverged-" + STAMP.format(Instant.now()));
        try {
            saveDivergedLog(saved, timeline, fork, end, source.segmentBytes());
        } catch (IOException failed) {
            run("rm", "-rf", "--", saved.toString()); // the next attempt needs the space
            throw failed;
        }
        if (!source.has(fork)) {
            LOG.warn("the primary no longer has the log from {}; cloning it", fork);
            // If the clone fails, the next attempt must not save the diverged writes again.
            account.write(instance.incompleteMarker(), "");
        } else if (installation.hasProgram("pg_rewind")) {
            account.write(instance.incompleteMarker(), "");
            try {
                environment.progress("rewinding to " + fork);
                RewindLog log = new RewindLog(instance, fork, source.segmentBytes());
                log.keep();
                runWithPassword(
                        installation.program("pg_rewind"),
                        "--target-pgdata=" + installation.data(),
                        "--source-server=dbname=postgres " + upstream.connection());
                log.restore(source.end());
                startAttached();
                return;
            } catch (IOException failed) {
                LOG.warn("the rewind has failed; cloning instead: {}", failed.getMessage());
            }
        }
        cloneData(false);
    }

    private void saveDivergedLog(Path saved, int timeline, Lsn fork, Lsn end, long segmentBytes)
            throws IOException, InterruptedException {
        String first = "%08X".formatted(timeline) + fork.segment(segmentBytes);
        String last = "%08X".formatted(timeline) + end.segment(segmentBytes);
        List<String> copy = new ArrayList<>(List.of("cp", "-t", saved.toString(), "--"));
        instance.data().segments().stream()
                .filter(name -> name.compareTo(first) >= 0 && name.compareTo(last) <= 0)
                .forEach(name -> copy.add(instance.data().resolve("pg_wal/" + name).toString()));
        if (!Files.exists(instance.data().resolve("pg_wal/" + first))) {
            // The log has been recycled, so only the tables have the diverged writes.
            copyData(saved);
            environment.diverged(
                    "the data with the writes from %s to %s is saved in %s"
                            .formatted(fork, end, saved));
            return;
        }
        run("mkdir", "-m700", saved.toString());
        run(copy.toArray(String[]::new));
        String commits = listCommits(saved, timeline, fork, end);
        run("sync", "-f", saved.toString());
        environment.diverged(
                "the WAL from %s to %s%s is saved in %s".formatted(fork, end, commits, saved));
    }

    /** Copies the data, with the files behind its links, which the server will go on using. */
    private void copyData(Path saved) throws IOException, InterruptedException {
        CloneChecks.requireRoom(account, List.of(installation.data()), "");
        long totalBytes = CopyProgress.sizeBytes(installation.data());
        try (CopyProgress _ =
                CopyProgress.watch(
                        "saving the diverged data", saved, totalBytes, environment::progress)) {
            run("cp", "-a", installation.data().toString(), saved.toString());
        }
        for (LinkedDirectory each : LinkedDirectory.of(installation, installation.data())) {
            each.copyInto(saved);
        }
        run("sync", "-f", saved.toString());
    }

    /**
     * Lists the diverged records in records.txt, and returns a clause with the number of commits.
     */
    private String listCommits(Path saved, int timeline, Lsn fork, Lsn end)
            throws InterruptedException {
        String script =
                "\"$1\" -p \"$2\" -t \"$3\" -s \"$4\" -e \"$5\" >\"$2/records.txt\""
                        + " && { grep -c 'desc: COMMIT' \"$2/records.txt\" || true; }";
        try {
            String count =
                    account.run(
                            "sh",
                            "-c",
                            script,
                            "sh",
                            installation.program("pg_waldump"),
                            saved.toString(),
                            Integer.toString(timeline),
                            fork.toString(),
                            end.toString());
            return ", with %s commit(s),".formatted(count.strip());
        } catch (IOException unavailable) {
            LOG.info("the diverged records are not listed: {}", unavailable.getMessage());
            return "";
        }
    }

    /** See {@link DatabaseServer#checkClone}. */
    void check() throws IOException, InterruptedException {
        CloneChecks.requireReplaceable(installation.data());
        layout().requireRoom(installation);
    }

    /**
     * Like {@link #cloneData}, for a clone that nobody has asked for. It does not begin a copy that
     * would fill the disk. The local data is only an estimate of its size, so a request overrides
     * that.
     */
    void cloneIfRoom(boolean diverged) throws IOException, InterruptedException {
        CloneLayout layout = layout();
        removeCopy(installation.sibling("aplomb-clone"), layout);
        try {
            layout.requireRoom(installation);
        } catch (IOException failed) {
            throw CloneChecks.notBegun(failed, environment);
        }
        cloneData(diverged);
    }

    private CloneLayout layout() throws IOException {
        Session primary;
        try {
            primary = Session.remote(upstream);
        } catch (IOException failed) {
            throw new IOException("cannot connect to the primary: " + failed.getMessage(), failed);
        }
        try (primary) {
            return CloneLayout.of(instance, primary);
        }
    }

    /**
     * Copies the primary's data beside the local data, and then exchanges the two.
     *
     * @param diverged whether the local data has writes that the primary lacks, and must be kept
     */
    void cloneData(boolean diverged) throws IOException, InterruptedException {
        Path keptLog = installation.sibling(RewindLog.DIRECTORY);
        // The directory of a new member may still be closed to the account.
        if (Files.exists(keptLog)) {
            run("rm", "-rf", "--", keptLog.toString());
        }
        CloneLayout layout = layout();
        environment.rebuilding();
        instance.stop();
        account.createDirectory(Objects.requireNonNull(installation.data().getParent()));
        Path copy = installation.sibling("aplomb-clone");
        removeCopy(copy, layout);
        long totalBytes = primaryBytes();
        if (!instance.data().identity().equals(environment.identity())) {
            // The other checks measure the local data, which a new member lacks.
            CloneChecks.requireRoom(Objects.requireNonNull(copy.getParent()), totalBytes);
        }
        try (CopyProgress _ =
                CopyProgress.watch("cloning", copy, totalBytes, environment::progress)) {
            fetch(copy, layout);
            if (diverged) {
                saveData();
            }
        } catch (IOException failed) {
            removeCopy(copy, layout); // the disk may be full, and the old data needs room to run
            throw failed;
        }
        moveOldData();
        for (LinkedDirectory each : layout.directories()) {
            each.exchange(copy);
        }
        run("mv", "-T", copy.toString(), installation.data().toString());
        startAttached();
    }

    /** Returns the size of the primary's default tablespace, or 0 if it is unknown. */
    private long primaryBytes() {
        try (Session primary = Session.remote(upstream)) {
            return Long.parseLong(primary.text("SELECT pg_tablespace_size('pg_default')"));
        } catch (IOException unknown) {
            LOG.debug("cannot measure the primary: {}", unknown.getMessage());
            return 0;
        }
    }

    private void removeCopy(Path copy, CloneLayout layout)
            throws IOException, InterruptedException {
        run("rm", "-rf", "--", copy.toString());
        for (LinkedDirectory each : layout.directories()) {
            run("rm", "-rf", "--", each.staging().toString());
        }
    }

    private void fetch(Path copy, CloneLayout layout) throws IOException, InterruptedException {
        if (!installation.hasProgram("pg_basebackup")) {
            SqlBaseBackup.copy(upstream, account, copy);
            for (LinkedDirectory wal : layout.directories()) {
                run("mv", "-T", copy.resolve(wal.link()).toString(), wal.staging().toString());
                run("sync", "-f", wal.staging().toString());
            }
            return;
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                installation.program("pg_basebackup"),
                                "--pgdata=" + copy,
                                "--dbname=" + upstream.connection(),
                                "--slot=" + Upstream.slot(environment.node()),
                                "--checkpoint=fast",
                                "--no-manifest"));
        command.addAll(layout.options());
        runWithPassword(command.toArray(String[]::new));
    }

    /** Saves diverged data. With links, it is copied, because the clone replaces their targets. */
    private void saveData() throws IOException, InterruptedException {
        Path saved = installation.sibling("diverged-" + STAMP.format(Instant.now()));
        String report = "the data of a timeline that the primary lacks is saved in " + saved;
        if (LinkedDirectory.of(installation, installation.data()).isEmpty()) {
            environment.diverged(report);
            run("mv", "-T", installation.data().toString(), saved.toString());
            return;
        }
        try {
            copyData(saved);
        } catch (IOException failed) {
            run("rm", "-rf", "--", saved.toString()); // the next attempt needs the space
            throw failed;
        }
        environment.diverged(report);
    }

    /**
     * Moves the old data directory out of the way. An earlier attempt may have moved the old data
     * already, and left a copy that never worked.
     */
    private void moveOldData() throws IOException, InterruptedException {
        String data = installation.data().toString();
        Path old = installation.sibling(OLD);
        account.write(instance.incompleteMarker(), "");
        if (Files.exists(installation.data()) && !Files.exists(old)) {
            run("mv", "-T", data, old.toString());
        }
        run("rm", "-rf", "--", data);
    }

    private void startAttached() throws IOException, InterruptedException {
        instance.install(false);
        instance.raise(primaryLimits());
        instance.startStandby(upstream.parameters());
    }

    /**
     * Returns the primary's limits, by the names of their parameters. A standby does not start with
     * lower limits, and Debian's configuration is not cloned.
     */
    private Map<String, Integer> primaryLimits() throws IOException {
        String query =
                """
                SELECT name, setting FROM pg_settings WHERE name IN ('max_connections', 'max_wal_senders',
                    'max_prepared_transactions', 'max_locks_per_transaction', 'max_worker_processes')
                """;
        try (Session primary = Session.remote(upstream)) {
            return primary.rows(query).stream()
                    .collect(Collectors.toMap(List::getFirst, row -> Integer.valueOf(row.get(1))));
        }
    }

    /** Removes the old data, once the server is streaming. */
    void complete() throws IOException, InterruptedException {
        if (Files.exists(instance.incompleteMarker())) {
            for (LinkedDirectory each : LinkedDirectory.of(installation, installation.data())) {
                run("rm", "-rf", "--", each.old().toString());
            }
            run("rm", "--", instance.incompleteMarker().toString());
            account.syncDirectory(Objects.requireNonNull(installation.data().getParent()));
            run("rm", "-rf", "--", installation.sibling(OLD).toString());
        }
    }

    private void run(String... program) throws IOException, InterruptedException {
        account.run(List.of(program), Map.of(), "", Instance.LONG_LIMIT);
    }

    private void runWithPassword(String... program) throws IOException, InterruptedException {
        account.run(List.of(program), upstream.copyEnvironment(), "", Instance.LONG_LIMIT);
    }
}
