package io.aplomb.platform.node;

import static io.aplomb.host.rpc.Operation.EMPTY;

import com.google.protobuf.ByteString;
import io.aplomb.base.Bytes;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.Requirement;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.network.NetworkClient;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.JournalCodec;
import io.aplomb.platform.plan.LockHolder;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The client of one machine's {@link PlatformService}. Each method blocks, and throws an {@link
 * IOException} with a message for the administrator.
 *
 * @param holder the {@link LockHolder#id} of the command, without whose lock the daemon changes no
 *     {@link RunValue}; empty for a caller that takes no lock
 */
public record MachineClient(Transport transport, String machine, String holder) {
    /** The request of {@link #alarms}. */
    public static final Operation<Empty, Alarm[]> ALARMS =
            new Operation<>("platform.alarms", Empty.class, Alarm[].class);

    static final Operation<Empty, State> STATE =
            new Operation<>("platform.state", Empty.class, State.class);
    static final Operation<String, Bytes> READ =
            new Operation<>("platform.read", String.class, Bytes.class);
    static final Operation<Replacement, Boolean> REPLACE =
            new Operation<>("platform.replace", Replacement.class, Boolean.class);
    static final Operation<String, Integer> FAILURES =
            new Operation<>("platform.failures", String.class, Integer.class);
    static final Operation<Empty, Boolean> SETTLED =
            new Operation<>("platform.settled", Empty.class, Boolean.class);
    static final Operation<String, Boolean> WAS_KILLED =
            new Operation<>("platform.was-killed", String.class, Boolean.class);
    static final Operation<Empty, String> DATABASE_PASSWORD =
            new Operation<>("platform.database-password", Empty.class, String.class);
    static final Operation<String, String> VALKEY_PASSWORD =
            new Operation<>("platform.valkey-password", String.class, String.class);
    static final Operation<String[], String[]> SIGNS =
            new Operation<>("platform.signs", String[].class, String[].class);
    static final Operation<Empty, String[]> UNTESTED =
            new Operation<>("platform.untested", Empty.class, String[].class);
    static final Operation<Empty, String> SYSTEM =
            new Operation<>("platform.system", Empty.class, String.class);
    static final Operation<String[], Empty> PRUNE = Operation.of("platform.prune", String[].class);
    static final Operation<NewAccount, Empty> ACCOUNT =
            Operation.of("platform.account", NewAccount.class);
    static final Operation<Ownership, Empty> OWN = Operation.of("platform.own", Ownership.class);
    static final Operation<Path, Empty> CREATE_FILE =
            Operation.of("platform.create-file", Path.class);
    static final Operation<SecretFile, Empty> SECRET_FILE =
            Operation.of("platform.secret-file", SecretFile.class);
    static final Operation<Page, Problem> CHECK =
            new Operation<>("platform.check", Page.class, Problem.class);
    static final Operation<String, Problem> CHECK_ADDRESS =
            new Operation<>("platform.check-address", String.class, Problem.class);
    static final Operation<Integer, Integer> CONNECTIONS =
            new Operation<>("platform.connections", Integer.class, Integer.class);
    static final Operation<Long, Report.Sessions> SESSIONS =
            new Operation<>("platform.sessions", Long.class, Report.Sessions.class);
    static final Operation<Integer, Empty> KILL = Operation.of("platform.kill", Integer.class);
    static final Operation<Hang, Empty> HANG = Operation.of("platform.hang", Hang.class);
    static final Operation<Integer, Empty> DRILL_COMMIT =
            Operation.of("platform.drill-commit", Integer.class);
    static final Operation<Empty, Integer[]> DRILL_NUMBERS =
            new Operation<>("platform.drill-numbers", Empty.class, Integer[].class);
    static final Operation<Empty, Empty> DRILL_FORGET =
            Operation.of("platform.drill-forget", Empty.class);
    static final Operation<DrillLine, Empty> DRILL_APPEND =
            Operation.of("platform.drill-append", DrillLine.class);
    static final Operation<DrillFile, String> DRILL_READ =
            new Operation<>("platform.drill-read", DrillFile.class, String.class);
    static final Operation<DrillClearing, Empty> DRILL_CLEAR =
            Operation.of("platform.drill-clear", DrillClearing.class);

    /** Each refusal means that another step has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** Creates the client of a caller that takes no lock. */
    public MachineClient(Transport transport, String machine) {
        this(transport, machine, "");
    }

    /**
     * The committed state of the cluster.
     *
     * @param cib its configuration, as a CIB in XML
     * @param addresses the first address of each member
     * @param clusterVersion null if the daemon is of the previous release
     * @param secretTimesMs when each secret was set, since the epoch; null in the same case
     */
    public record State(
            String cib,
            Set<String> secrets,
            Bytes encodedJournal,
            Map<String, String> addresses,
            @Nullable Integer clusterVersion,
            @Nullable Map<String, Long> secretTimesMs) {
        /**
         * Returns whether every machine has this release. A new cluster soon leaves its first
         * version.
         */
        public boolean isUpgraded() {
            return clusterVersion != null
                    && (clusterVersion > ClusterVersion.PREVIOUS_RELEASE
                            || clusterVersion == ClusterVersion.FIRST);
        }

        /** Returns the journal. */
        public Journal journal() {
            return decode(encodedJournal);
        }
    }

    /** Returns the form in which a journal is sent. */
    public static Bytes encode(Journal journal) {
        return Bytes.of(JournalCodec.encode(journal).toByteArray());
    }

    static Journal decode(Bytes bytes) {
        return JournalCodec.decode(ByteString.copyFrom(bytes.toArray()));
    }

    /** The commands of the previous release send neither a format nor a holder. */
    record Replacement(
            String name, int format, Bytes expected, Bytes next, @Nullable String holder) {
        void requireHolder(Optional<LockHolder> current) throws CallFailedException {
            if (holder != null
                    && !holder.isEmpty()
                    && !holder.equals(current.map(LockHolder::id).orElse(""))) {
                throw CallFailedException.refused(LockHolder.LOST);
            }
        }
    }

    record NewAccount(String name, int id, boolean hasRange) {}

    record Ownership(Path directory, List<String> accounts, boolean restored) {}

    record SecretFile(Path file, String text, List<String> readers) {}

    /** A health check. */
    record Page(URI address, String host, boolean behindTls) {}

    record Problem(Optional<String> text) {}

    record Hang(int port, long durationMs) {}

    record DrillFile(Path mount, boolean isVolume, String writer) {
        DrillFile(SharedFiles files, String writer) {
            this(Path.of(files.mount()), files.isVolume(), writer);
        }
    }

    record DrillLine(DrillFile file, String line) {}

    record DrillClearing(DrillFile file, boolean delete) {}

    /** Returns the client for the tasks and logs of the machine's applications. */
    public ApplicationClient applications() {
        return new ApplicationClient(transport, machine);
    }

    /** Returns the client for the machine's firewall and tunnel. */
    public NetworkClient network() {
        return new NetworkClient(transport, machine);
    }

    /** Returns the client for tests and notices. */
    public AlertClient alerts() {
        return new AlertClient(transport, machine);
    }

    /** Returns the client for {@code aplomb maintain}. */
    public MaintenanceClient maintenance() {
        return new MaintenanceClient(transport, machine);
    }

    /** Returns the state, with every change that was accepted before the call. */
    public State state() throws IOException {
        return transport.call(machine, STATE, EMPTY);
    }

    /** Commits a change of the journal by compare-and-set. */
    public void record(UnaryOperator<Journal> change) throws IOException {
        update(RunValue.JOURNAL, change);
    }

    /** Returns a shared value, with every change that was accepted before the call. */
    public <T> T read(RunValue<T> value) throws IOException {
        return value.decoder()
                .decode(ByteString.copyFrom(transport.call(machine, READ, value.name()).toArray()));
    }

    /**
     * Commits a change of a shared value by compare-and-set, unless it changes nothing, and returns
     * the new value.
     *
     * @param change can be called several times
     */
    public <T> T update(RunValue<T> value, UnaryOperator<T> change) throws IOException {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Bytes stored = transport.call(machine, READ, value.name());
            T known = value.decoder().decode(ByteString.copyFrom(stored.toArray()));
            T next = change.apply(known);
            Bytes encoded = Bytes.of(value.encoder().apply(next).toByteArray());
            if (next.equals(known)
                    || transport.call(
                            machine,
                            REPLACE,
                            new Replacement(
                                    value.name(), value.format(), stored, encoded, holder))) {
                return next;
            }
        }
        throw new IOException("other commands keep changing the " + value.name());
    }

    /**
     * Returns whether the cluster's version lets a shared value be stored. During an upgrade, it
     * may not.
     */
    public boolean canStore(RunValue<?> value) throws IOException {
        return Objects.requireNonNullElse(state().clusterVersion(), 0) >= value.format();
    }

    /** Returns the number of failures of a resource since its last cleanup. */
    public int failures(String resource) throws IOException {
        return transport.call(machine, FAILURES, resource);
    }

    /**
     * Waits for up to a second until the cluster has acted on all changes, and returns whether it
     * has.
     */
    public boolean isSettled() throws IOException {
        return transport.call(machine, SETTLED, EMPTY);
    }

    /** Returns whether the machine has stopped a resource with SIGKILL since the last such call. */
    public boolean wasKilled(String resource) throws IOException {
        return transport.call(machine, WAS_KILLED, resource);
    }

    /** Returns the password of the applications' database account. */
    public String databasePassword() throws IOException {
        return transport.call(machine, DATABASE_PASSWORD, EMPTY);
    }

    /** Returns the password of an application's Valkey set. */
    public String valkeyPassword(String set) throws IOException {
        return transport.call(machine, VALKEY_PASSWORD, set);
    }

    /** Returns the open alarms and the latest ended ones, as the machine's node knows them. */
    public List<Alarm> alarms() throws IOException {
        return List.of(transport.call(machine, ALARMS, EMPTY));
    }

    /** Returns those {@linkplain Requirement#anyOf signs} that the machine has. */
    public Set<String> present(List<String> signs) throws IOException {
        return Set.copyOf(List.of(transport.call(machine, SIGNS, signs.toArray(String[]::new))));
    }

    /** Returns the machine's system and packages with which Aplomb has not been tested. */
    public List<String> untested() throws IOException {
        return List.of(transport.call(machine, UNTESTED, EMPTY));
    }

    /** Returns the lines of os-release(5) that name the operating system and its release. */
    public String system() throws IOException {
        return transport.call(machine, SYSTEM, EMPTY);
    }

    /** Removes the copies other than those with the digests. */
    public void prune(Set<String> kept) throws IOException {
        transport.run(machine, PRUNE, kept.toArray(String[]::new));
    }

    /** Creates an application's own account, unless it exists. */
    public void createAccount(Account account) throws IOException {
        transport.run(
                machine,
                ACCOUNT,
                new NewAccount(account.name(), account.id().orElseThrow(), account.hasRange()));
    }

    /**
     * Creates a directory if necessary, and gives it to the first of the accounts that exists,
     * alone.
     *
     * @param restored whether it has come from a backup, and must have that account's number
     *     already
     */
    public void own(String directory, List<String> accounts, boolean restored) throws IOException {
        transport.run(machine, OWN, new Ownership(Path.of(directory), accounts, restored));
    }

    /** Creates an empty file, unless something of that name exists. */
    public void createFile(String path) throws IOException {
        transport.run(machine, CREATE_FILE, Path.of(path));
    }

    /**
     * Creates a file unless it exists. Apart from root, only the group of the first of the accounts
     * that exists can read it.
     */
    public void createSecretFile(String path, String text, List<String> readers)
            throws IOException {
        transport.run(machine, SECRET_FILE, new SecretFile(Path.of(path), text, readers));
    }

    /**
     * Requests an instance's health page from the machine, and returns the problem unless its
     * status is below 400.
     */
    public Optional<String> check(Instance instance) throws IOException {
        return transport
                .call(
                        machine,
                        CHECK,
                        new Page(instance.checkUrl(), instance.host(), instance.isBehindTls()))
                .text();
    }

    /** Returns why the machine cannot take an address on its network, if there is a reason. */
    public Optional<String> checkAddress(IpAddress address) throws IOException {
        return transport.call(machine, CHECK_ADDRESS, address.toString()).text();
    }

    /** Returns the number of established TCP connections to a port of the machine. */
    public int connections(int port) throws IOException {
        return transport.call(machine, CONNECTIONS, port);
    }

    /**
     * Sends SIGKILL to the processes that listen on a TCP port, except for the daemon and PID 1.
     */
    public void kill(int port) throws IOException {
        transport.run(machine, KILL, port);
    }

    /**
     * Suspends the processes that {@link #kill} would kill, and their descendants. They resume
     * after the duration, or after a minute if that is shorter, even if the caller and the daemon
     * end.
     */
    public void hang(int port, Duration duration) throws IOException {
        transport.run(machine, HANG, new Hang(port, duration.toMillis()));
    }

    /** Adds a number to those of a drill in the cluster's state, and waits for the commit. */
    public void commitDrillNumber(int number) throws IOException {
        transport.run(machine, DRILL_COMMIT, number);
    }

    /** Returns those numbers, with every one that was accepted before the call. */
    public Set<Integer> drillNumbers() throws IOException {
        return Set.of(transport.call(machine, DRILL_NUMBERS, EMPTY));
    }

    /** Removes those numbers. */
    public void removeDrillNumbers() throws IOException {
        transport.run(machine, DRILL_FORGET, EMPTY);
    }

    /** Returns the database sessions that the machine's timeline counts in the last period. */
    public Report.Sessions sessions(long periodMs) throws IOException {
        return transport.call(machine, SESSIONS, periodMs);
    }

    /** Appends a line to a writer's drill file in the shared directory, and flushes it to disk. */
    public void appendDrillLog(SharedFiles files, String writer, String line) throws IOException {
        transport.run(machine, DRILL_APPEND, new DrillLine(new DrillFile(files, writer), line));
    }

    /** Returns the text of a writer's drill file, which is empty if there is none. */
    public String readDrillLog(SharedFiles files, String writer) throws IOException {
        return transport.call(machine, DRILL_READ, new DrillFile(files, writer));
    }

    /** Deletes a writer's drill file if there is one, or only empties it. */
    public void clearDrillLog(SharedFiles files, String writer, boolean delete) throws IOException {
        transport.run(
                machine, DRILL_CLEAR, new DrillClearing(new DrillFile(files, writer), delete));
    }
}
