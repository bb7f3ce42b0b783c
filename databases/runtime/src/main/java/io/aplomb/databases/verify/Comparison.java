package io.aplomb.databases.verify;

import io.aplomb.base.text.Amounts;
import io.aplomb.databases.model.Verification;
import io.aplomb.databases.model.Verification.Finding;
import io.aplomb.databases.model.Verification.Kind;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.Contents.Table;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The verification of one server: the comparison of its tables with the primary's, and its engine's
 * own checks. The primary gets only the checks. Not thread-safe.
 */
public final class Comparison {
    /** Shorter than the time after which the primary's node ends an unused session. */
    private static final long RENEWAL_INTERVAL_MS = 20_000;

    /** The attempts at one place in a table. They outlast a short lock or schema change. */
    private static final int ATTEMPTS = 5;

    /** After this many tables in a row have failed, the others are not tried. */
    private static final int MAX_FAILED_TABLES = 10;

    /** The second list has the tables that were renamed or created during the first pass. */
    private static final int PASSES = 2;

    private static final long PROGRESS_INTERVAL_MS = 5_000;

    /** The approximate time that even an empty table takes. */
    private static final long TABLE_MS = 10;

    private final Copy primary;
    private final Copy own;
    private final Limits limits;
    private final Observer observer;
    private final Pace pace;
    private final long startNs = System.nanoTime();

    private final List<Finding> findings = new ArrayList<>();
    private int equalTables;
    private int failedTables;
    private long sizeBytes;
    private long changingRows;
    private long readBytes;
    private long totalBytes;
    private int tablesLeft;
    private long reportedMs;
    private String work = "";

    /** The data of a node's server. */
    public record Copy(String node, Contents contents) {}

    /**
     * The limits of a comparison.
     *
     * @param bytesPerSecond the average rate at which each server reads
     * @param lag the longest wait for a replica to apply the log
     * @param retryPause the pause after a failure
     */
    public record Limits(long bytesPerSecond, Duration lag, Duration retryPause) {
        /** The limits of {@code aplomb db verify}. */
        public static final Limits DEFAULT =
                new Limits(32 << 20, Duration.ofMinutes(1), Duration.ofSeconds(1));
    }

    /** The caller's part in a comparison. */
    public interface Observer {
        /**
         * Returns why the comparison must end, such as a failover.
         *
         * @param latest whether the answer must reflect every commit before the call
         */
        Optional<String> obstacle(boolean latest) throws IOException, InterruptedException;

        /** Takes a description of the work, every few seconds. */
        void progress(String line);
    }

    /** A failure after which no other table is tried. */
    private static final class AbortedException extends IOException {
        private static final long serialVersionUID = 1;

        AbortedException(String message) {
            super(message);
        }
    }

    /** Prepares the verification of a server, which may be the primary itself. */
    public Comparison(Copy primary, Copy own, Limits limits, Observer observer) {
        this.primary = primary;
        this.own = own;
        this.limits = limits;
        this.observer = observer;
        this.pace = new Pace(limits.bytesPerSecond());
    }

    /** Verifies the server. A failure becomes a finding about what was not compared. */
    public Verification.Server run() throws InterruptedException {
        try {
            Servers servers = new Servers();
            retry(() -> "", () -> prepare(servers));
            Set<String> done = new HashSet<>();
            for (int pass = 0; pass < PASSES; pass++) {
                verifyTables(servers, done);
            }
            work = "checking its files";
            report();
            record(retry(() -> "", () -> own.contents().checkFiles(limits.bytesPerSecond())));
        } catch (IOException failed) {
            findings.add(new Finding(Kind.NOT_COMPARED, "", String.valueOf(failed.getMessage())));
        }
        return new Verification.Server(
                own.node(),
                primary.node(),
                System.currentTimeMillis(),
                equalTables,
                sizeBytes,
                changingRows,
                findings);
    }

    private boolean prepare(Servers servers) throws IOException, InterruptedException {
        primary.contents().prepare();
        if (!isPrimary()) {
            servers.catchUp();
        }
        return true;
    }

    private boolean isPrimary() {
        return own.node().equals(primary.node());
    }

    private Map<String, Table> tables(Copy server) throws IOException, InterruptedException {
        Map<String, Table> tables = new TreeMap<>();
        retry(() -> "", server.contents()::tables).forEach(each -> tables.put(each.name(), each));
        return tables;
    }

    private void verifyTables(Servers servers, Set<String> done)
            throws IOException, InterruptedException {
        Map<String, Table> expected = tables(primary);
        Map<String, Table> found = isPrimary() ? expected : tables(own);
        totalBytes = expected.values().stream().mapToLong(Table::sizeBytes).sum();
        Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(found.keySet());
        names.removeAll(done);
        done.addAll(names);
        tablesLeft = names.size();
        for (String name : names) {
            tablesLeft--;
            Table table = expected.get(name);
            Table copy = found.get(name);
            if (table != null && !table.exclusion().isEmpty()) {
                if (!isPrimary()) {
                    findings.add(new Finding(Kind.EXCLUDED, name, table.exclusion()));
                }
            } else {
                boolean agree =
                        table != null
                                && copy != null
                                && table.definition().equals(copy.definition());
                verifyTable(
                        servers,
                        name,
                        new TableComparison(servers, name, agree),
                        agree && table != null ? table.weakness() : "");
            }
        }
    }

    private void verifyTable(
            Servers servers, String name, TableComparison comparison, String weakness)
            throws IOException, InterruptedException {
        work = name;
        try {
            if (isPrimary() || isEqual(name, comparison, weakness)) {
                record(retry(() -> "", () -> checkTable(servers, name)));
            }
            failedTables = 0;
        } catch (AbortedException aborted) {
            throw aborted;
        } catch (IOException failed) {
            Kind kind = isOwnDamage(failed) ? Kind.DAMAGED : Kind.NOT_COMPARED;
            findings.add(new Finding(kind, name, String.valueOf(failed.getMessage())));
            if (++failedTables == MAX_FAILED_TABLES) {
                throw new AbortedException("the remaining tables, after too many failures");
            }
        }
    }

    /**
     * Runs the server's check of a table. On a replica, a long check conflicts with the removal of
     * old rows. After a failure, the primary therefore keeps them for another attempt.
     */
    private Contents.Checked checkTable(Servers servers, String name)
            throws IOException, InterruptedException {
        try {
            return own.contents().checkTable(name);
        } catch (IOException failed) {
            if (isPrimary() || failed instanceof Contents.DamagedException) {
                throw failed;
            }
        }
        Loop renewal =
                new Loop(
                        "db-verify-renewal",
                        () -> primary.contents().keepVersions(name),
                        () -> RENEWAL_INTERVAL_MS);
        try {
            primary.contents().keepVersions(name);
            servers.catchUp();
            renewal.start();
            return own.contents().checkTable(name);
        } finally {
            var _ = renewal.stop(limits.lag());
            primary.contents().keepVersions("");
        }
    }

    /** Returns whether this server, and not the primary, has failed to read its own files. */
    private boolean isOwnDamage(IOException failure) {
        return failure instanceof Contents.DamagedException damage
                && damage.node().equals(own.node());
    }

    private boolean isEqual(String name, TableComparison comparison, String weakness)
            throws IOException, InterruptedException {
        Optional<String> difference =
                retry(
                        comparison::position,
                        () -> {
                            try {
                                return comparison.run();
                            } finally {
                                comparison.reconsider();
                            }
                        });
        if (difference.isPresent()) {
            findings.add(
                    weakness.isEmpty()
                            ? new Finding(Kind.DIFFERS, name, difference.get())
                            : new Finding(
                                    Kind.DIFFERS_UNPROTECTED,
                                    name,
                                    difference.get() + "; " + weakness));
            return false;
        }
        equalTables++;
        sizeBytes += comparison.sizeBytes();
        changingRows += comparison.changingRows();
        return true;
    }

    private void record(Contents.Checked checked) throws InterruptedException {
        findings.addAll(checked.findings());
        report();
        pace.read(checked.sizeBytes());
    }

    /** Repeats some work until it succeeds, or has failed several times at one position. */
    private <T> T retry(Supplier<String> position, Poll.Read<T> read)
            throws IOException, InterruptedException {
        String failedAt = "";
        for (int failures = 1; ; failures++) {
            requireRoles(false);
            try {
                return read.get();
            } catch (AbortedException | Contents.DamagedException lasting) {
                throw lasting;
            } catch (IOException failed) {
                failures = position.get().equals(failedAt) ? failures : 1;
                failedAt = position.get();
                if (failures == ATTEMPTS) {
                    throw failed;
                }
                Thread.sleep(limits.retryPause());
            }
        }
    }

    private void requireRoles(boolean latest) throws IOException, InterruptedException {
        Optional<String> obstacle = observer.obstacle(latest);
        if (obstacle.isPresent()) {
            throw new AbortedException(obstacle.get());
        }
    }

    private void report() {
        long elapsedMs = (System.nanoTime() - startNs) / 1_000_000;
        if (elapsedMs - reportedMs >= PROGRESS_INTERVAL_MS) {
            reportedMs = elapsedMs;
            observer.progress("%s: %s%s".formatted(own.node(), work, amount(elapsedMs)));
        }
    }

    /** The bytes give no estimate of the time if most of it goes to many small tables. */
    private String amount(long elapsedMs) {
        long bytesLeft = Math.max(0, totalBytes - readBytes);
        if (tablesLeft * TABLE_MS
                > Math.max(PROGRESS_INTERVAL_MS, bytesLeft * 1_000 / limits.bytesPerSecond())) {
            return "; %d tables left".formatted(tablesLeft);
        }
        return readBytes == 0 ? "" : "; " + Amounts.progress(readBytes, totalBytes, elapsedMs);
    }

    private final class Servers implements TableComparison.Pair {
        @Override
        public Contents primary() {
            return primary.contents();
        }

        @Override
        public Contents replica() {
            return own.contents();
        }

        @Override
        public void catchUp() throws IOException, InterruptedException {
            String mark = primary().mark();
            Poll poll = new Poll(limits.lag());
            while (!replica().hasReached(mark)) {
                requireRoles(false);
                if (!poll.pause()) {
                    throw new AbortedException(
                            "it is more than %d s behind".formatted(limits.lag().toSeconds()));
                }
            }
        }

        @Override
        public void confirmRoles() throws IOException, InterruptedException {
            requireRoles(true);
        }

        @Override
        public void read(long bytes, boolean first) throws IOException, InterruptedException {
            readBytes += first ? bytes : 0;
            requireRoles(false);
            report();
            pace.read(bytes);
        }
    }
}
