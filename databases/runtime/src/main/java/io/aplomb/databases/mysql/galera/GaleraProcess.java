package io.aplomb.databases.mysql.galera;

import io.aplomb.api.platform.ServerProblem.Effect;
import io.aplomb.databases.model.GtidDomain;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.RequiredVariable;
import io.aplomb.databases.mysql.GaleraInspector;
import io.aplomb.databases.mysql.GaleraState;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.ParameterOptions;
import io.aplomb.databases.mysql.SelfRepair;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.mysql.StorageEngines;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.GaleraGroup;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The process of the local Galera server, and its command line. {@link #tryKill} and {@link
 * #writeCredentials} are thread-safe.
 *
 * <p>A state transfer empties the data directory, so Aplomb's files are in a directory beside it.
 */
final class GaleraProcess {

    /**
     * With its prefix, the line is longer than the name of a table, which the log can also have.
     */
    private static final Pattern RECOVERED =
            Pattern.compile("\\[Note] WSREP: Recovered position: ([0-9a-f-]{36}):(-?\\d+)");

    private static final String OPTION_FILE = "galera.cnf";
    private static final String GROUP_OPTION = "--wsrep-cluster-name=";

    private final Instance instance;
    private final Environment environment;
    private final Installation installation;
    private final Account account;
    private final GaleraGroup group;
    private final Path files;

    GaleraProcess(Instance instance) {
        this.instance = instance;
        this.environment = instance.environment();
        this.installation = instance.installation();
        this.account = installation.account();
        this.group = new GaleraGroup(environment);
        this.files = installation.sibling("aplomb");
    }

    /**
     * Returns whether a server is running. One that Aplomb has started is put under the watchdog.
     */
    boolean isRunning() throws IOException {
        if (!environment.processes().isRunning()) {
            for (RunningProcess each : named("mariadbd", "--datadir=" + installation.data())) {
                if (each.commandLine().stream().anyMatch(word -> word.startsWith(GROUP_OPTION))) {
                    environment.processes().adopt(each.pid());
                }
            }
        }
        return environment.processes().isRunning() || instance.find().isPresent();
    }

    /** Returns the directory of Aplomb's files. */
    Path directory() {
        return files;
    }

    /** Returns whether the running server belongs to the set's current generation. */
    boolean isCurrent() {
        return hasArgument((GROUP_OPTION + group.name())::equals);
    }

    /** Returns whether the running server belongs to any generation, and is no ordinary replica. */
    boolean isInGroup() {
        return hasArgument(word -> word.startsWith(GROUP_OPTION));
    }

    private boolean hasArgument(Predicate<String> wanted) {
        return environment.processes().pid().stream()
                .mapToObj(ProcessTable::find)
                .flatMap(Optional::stream)
                .anyMatch(each -> each.commandLine().stream().anyMatch(wanted));
    }

    private List<RunningProcess> named(String name, String argument) throws IOException {
        return ProcessTable.pids().stream()
                .filter(pid ->
                        ProcessTable.running(pid)
                                .filter(each -> each.name().equals(name))
                                .isPresent())
                .filter(installation.account()::runs)
                .flatMap(pid -> ProcessTable.find(pid).stream())
                .filter(each -> each.commandLine().contains(argument))
                .toList();
    }

    /**
     * Kills the server and the programs of a state transfer, which are in its session, and returns
     * whether they have exited within a moment.
     */
    boolean tryKill() throws IOException, InterruptedException {
        Set<Integer> sessions =
                named("bash", files.resolve(OPTION_FILE).toString()).stream()
                        .filter(each ->
                                each.commandLine().stream()
                                        .anyMatch(word -> word.endsWith("/wsrep_sst_mariabackup")))
                        .flatMap(each -> ProcessTable.running(each.pid()).stream())
                        .map(ProcessStatus::session)
                        .collect(Collectors.toSet());
        Set<Integer> servers =
                named("mariadbd", "--datadir=" + installation.data()).stream()
                        .map(RunningProcess::pid)
                        .collect(Collectors.toSet());
        boolean transfersEnded =
                environment
                        .processes()
                        .kill(
                                installation.account(),
                                each ->
                                        servers.contains(each.pid())
                                                || sessions.contains(each.session()));
        return instance.tryKill() && transfersEnded;
    }

    /**
     * Ends the server. One that Aplomb has not started is shut down, or systemd would restart it.
     */
    void end() throws IOException, InterruptedException {
        if (isRunning() && !environment.processes().isRunning()) {
            instance.shutDown();
        }
        instance.disconnect();
        Poll poll = new Poll(Session.TIMEOUT);
        while (!tryKill()) {
            poll.pauseOrFail("the server does not exit after SIGKILL");
        }
    }

    /** Returns whether the directory has data that a server can open. */
    boolean hasData() {
        return instance.data().isInitialized() && !isHalfTransferred();
    }

    /** Returns whether the directory has nothing but what an unfinished transfer has left. */
    boolean isUnused() throws IOException {
        return isHalfTransferred()
                || instance.data().isEmpty()
                || (!hasData() && Files.exists(installation.data().resolve("galera.cache")));
    }

    /**
     * Returns whether a state transfer was interrupted. The transfer receives into this directory,
     * and removes it when the data is complete.
     */
    boolean isHalfTransferred() {
        return Files.isDirectory(installation.data().resolve(".sst"));
    }

    /**
     * Runs crash recovery on the stopped server.
     *
     * @return the last write that it has; empty if it has never been in a cluster
     */
    Optional<Position> recover() throws IOException, InterruptedException {
        if (!hasData()) {
            return Optional.empty();
        }
        environment.progress("recovering the position");
        Path log = files.resolve("recovery.log");
        List<String> command = command();
        account.write(log, "");
        instance.createSocketDirectory();
        new SelfRepair(instance).removeBlankCoordinatorLog();
        command.addAll(List.of("--wsrep-recover", "--skip-networking", "--log-error=" + log));
        try {
            account.run(command, Map.of(), "", Instance.LONG_LIMIT);
        } catch (IOException failed) {
            String error =
                    account.read(log)
                            .lines()
                            .filter(line -> line.contains("[ERROR]"))
                            .map(line -> line.substring(line.indexOf("[ERROR]")))
                            .findFirst()
                            .orElse(failed.getMessage());
            throw new IOException(
                    "the recovery of the position failed (see %s): %s".formatted(log, error),
                    failed);
        }
        Matcher found = RECOVERED.matcher(account.read(log));
        if (!found.find()) {
            throw new IOException("the recovery has found no position; see " + log);
        }
        return Optional.of(GaleraState.position(found.group(1), Long.parseLong(found.group(2)), 0))
                .filter(position -> position.sequence() >= 0);
    }

    /** Starts a new primary component, whatever Galera itself thinks of the data. */
    void bootstrap(Optional<Position> position) throws IOException, InterruptedException {
        String uuid = position.map(GaleraState::uuid).orElse(new UUID(0, 0).toString());
        account.write(
                installation.data().resolve("grastate.dat"),
                "# GALERA saved state\nversion: 2.1\nuuid:    %s\nseqno:   -1\nsafe_to_bootstrap: 1\n"
                        .formatted(uuid));
        start(position, List.of("--wsrep-new-cluster"));
    }

    /** Starts the server as a joiner. With a position, the transfer is incremental if it can be. */
    void join(Optional<Position> position) throws IOException, InterruptedException {
        account.createDirectory(installation.data());
        start(
                position,
                List.of("--wsrep-sst-donor=" + donors(environment.set(), environment.node())));
    }

    /**
     * Returns the servers from which a node may get its data, in the order of preference. A final
     * comma allows any other, such as the writer, so it is omitted while a replica has wrong data.
     *
     * <p>The writer comes before a replica that is still joining. That one will lack the write sets
     * from the time of its own transfer, and a node that gets its data then leaves the cluster.
     */
    static String donors(ReplicaSet set, String joiner) {
        List<Member> others =
                set.replicas().stream().filter(each -> !each.node().equals(joiner)).toList();
        String sound =
                others.stream()
                        .filter(each -> each.isAttached() && !each.has(Effect.RISKS_WRITES))
                        .map(each -> each.node() + ",")
                        .collect(Collectors.joining());
        if (others.stream().anyMatch(each -> each.has(Effect.RISKS_WRITES))) {
            return sound + set.primary();
        }
        return sound.isEmpty() ? set.primary() + "," : sound;
    }

    private void start(Optional<Position> position, List<String> options)
            throws IOException, InterruptedException {
        List<String> command = command();
        command.addAll(instance.tlsOptions(files));
        command.add(GROUP_OPTION + group.name());
        position.ifPresent(each -> command.add("--wsrep-start-position=" + each.text()));
        command.addAll(options);
        instance.launch(command);
    }

    /** Writes the group's key, and returns its path. */
    synchronized Path writeCredentials() throws IOException, InterruptedException {
        account.createDirectory(files);
        Path credentials = files.resolve("group.pem");
        account.write(credentials, group.credentials());
        return credentials;
    }

    private List<String> command() throws IOException, InterruptedException {
        Path credentials = writeCredentials();
        instance.extendProfile();
        List<String> command = installation.serverCommand(writeOptionFile(credentials));
        command.addAll(new StorageEngines(instance).options());
        command.addAll(new ParameterOptions(instance).options());
        command.addAll(instance.addressOptions());
        command.addAll(RequiredVariable.options(RequiredVariable.Need.ALWAYS));
        command.addAll(
                List.of(
                        "--read-only=ON",
                        "--event-scheduler=OFF",
                        ParameterOptions.SHOW_TABLE_LOCKS,
                        "--innodb-autoinc-lock-mode=2",
                        "--max-connect-errors=4294967295",
                        "--wsrep-on=ON",
                        "--wsrep-sync-wait=" + installation.option("wsrep-sync-wait").orElse("1"),
                        // A retried INSERT ... RETURNING also returns the key of its aborted try.
                        "--wsrep-retry-autocommit="
                                + installation.option("wsrep-retry-autocommit").orElse("0"),
                        "--wsrep-provider=" + GaleraInspector.provider(installation),
                        "--wsrep-provider-options=" + providerOptions(credentials),
                        "--wsrep-cluster-address=" + group.address(),
                        "--wsrep-node-name=" + environment.node(),
                        "--wsrep-node-address=" + group.endpoint(environment.node(), 0),
                        "--wsrep-node-incoming-address="
                                + clientAddress(environment, environment.node()),
                        "--wsrep-sst-method=mariabackup",
                        "--wsrep-sst-auth=" + account.name() + ":",
                        "--wsrep-sst-receive-address=" + group.endpoint(environment.node(), 2)));
        GtidDomain domain = environment.set().component().domain();
        if (domain.isLogged()) {
            // All servers give a write the same GTID, so the other site can follow any of them.
            command.addAll(instance.binaryLogOptions());
            command.addAll(
                    List.of(
                            "--server-id=1",
                            "--wsrep-gtid-mode=ON",
                            "--wsrep-gtid-domain-id=" + domain.id()));
        }
        return command;
    }

    /** Returns the address by which a server appears in the component's list of members. */
    static String clientAddress(Environment environment, String node) {
        String address = environment.address(node);
        return (address.contains(":") ? "[" + address + "]" : address)
                + ":"
                + environment.settings().port();
    }

    private String providerOptions(Path credentials) {
        String cacheMib =
                environment
                        .settings()
                        .options()
                        .getOrDefault(Option.MAX_RETAINED_LOG.label(), "128");
        return "%s;ist.recv_addr=%s;gcache.recover=yes;gcache.size=%sM"
                .formatted(
                        group.providerOptions(credentials),
                        group.endpoint(environment.node(), 1),
                        cacheMib);
    }

    /**
     * Writes the server's option file, and returns its path. The script of a state transfer takes
     * its TLS settings from option files only.
     */
    private Path writeOptionFile(Path credentials) throws IOException, InterruptedException {
        Path file = files.resolve(OPTION_FILE);
        String included =
                environment
                        .path(Option.CONFIGURATION_FILE)
                        .map(each -> "!include " + each + "\n")
                        .orElse("");
        account.write(
                file,
                included
                        + "[sst]\nssl-mode=VERIFY_CA\ntca=%1$s\ntcert=%1$s\ntkey=%1$s\n"
                                .formatted(credentials));
        return file;
    }
}
