package io.aplomb.daemon.capability;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Member;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.console.access.Credential;
import io.aplomb.console.access.SharedCredentials;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.daemon.access.AuthorizedKeys;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.host.control.ParallelCalls;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The service that keeps the {@link SharedCredentials} in the cluster's store, and this machine's
 * copies of them: the console's file, and the {@link AuthorizedKeys}. Thread-safe.
 */
final class AccessService implements DaemonService {
    private static final ValueType<SharedCredentials> TYPE =
            ValueType.of(
                    "access",
                    all -> ByteString.copyFromUtf8(Json.write(all)),
                    AccessService::decode);
    private static final String NAME = "credentials";

    /** The request that a machine update its copies. With true, it reports obstacles to keys. */
    private static final Operation<Boolean, String[]> UPDATE =
            new Operation<>("access.update", Boolean.class, String[].class);

    private static final Operation<String, Boolean> ADMITS =
            new Operation<>("access.admits", String.class, Boolean.class);
    private static final Operation<Integer, AuditEntry[]> AUDIT =
            new Operation<>("access.audit", Integer.class, AuditEntry[].class);

    /** A round finds a console's first token, and lines that another program has removed. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);

    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private final Loop loop =
            new Loop("access", this::round, INTERVAL::toMillis)
                    .retryingAfter(INTERVAL)
                    .expectingOutages();
    private volatile Supplier<Optional<ClusterNode>> running = Optional::empty;

    /** The state of any other node may be old, and have a credential that has been removed. */
    private volatile @Nullable ClusterNode caughtUp;

    private volatile Optional<SharedCredentials> seen = Optional.empty();

    /** This machine may have been off when a key was added, and so not have refused it. */
    private volatile List<String> unrestricted = List.of();

    private @Nullable TokenStore tokens;

    /**
     * @param state the state directory
     */
    AccessService(Path state) {
        environment.put(StateDirectory.VARIABLE, state.toString());
    }

    private static SharedCredentials decode(ByteString bytes) {
        try {
            return Json.read(bytes.toStringUtf8(), SharedCredentials.class);
        } catch (IOException damaged) {
            throw new IllegalArgumentException("the stored tokens are damaged", damaged);
        }
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        addHandlers(operations);
    }

    void addHandlers(Operations operations) {
        operations
                .on(UPDATE, this::update)
                .on(ADMITS, key -> AuthorizedKeys.of(environment).admitsOtherwise(key))
                .on(
                        AUDIT,
                        count ->
                                new MachineAccess(environment, _ -> {})
                                        .audit()
                                        .newest(count)
                                        .toArray(AuditEntry[]::new));
    }

    @Override
    public void addAdminHandlers(Operations admin, ClusterPrograms programs, DaemonContext daemon) {
        admin.on(MachineAccess.ADD, credential -> add(credential, daemon.transport()))
                .on(MachineAccess.REMOVE, name -> remove(name, daemon.transport()))
                .on(MachineAccess.OTHER_AUDITS, count -> otherAudits(count, daemon.transport()));
    }

    MachineAccess.Outcome add(Credential added, Transport machines)
            throws IOException, InterruptedException {
        String key = added.sshKey();
        if (key != null) {
            for (Map.Entry<String, Boolean> answer : ask(machines, ADMITS, key).entrySet()) {
                if (answer.getValue()) {
                    throw CallFailedException.refused(
                            "this key is in root's authorized_keys on %s already, so no role would restrict it; remove it there first"
                                    .formatted(answer.getKey()));
                }
            }
        }
        return change(
                machines,
                added.isKey(),
                known -> known.with(added),
                (_, after) ->
                        after.all().stream().anyMatch(each -> each.hash().equals(added.hash())));
    }

    MachineAccess.Outcome remove(String name, Transport machines)
            throws IOException, InterruptedException {
        return change(
                machines, false, known -> known.without(name), (before, _) -> before.has(name));
    }

    private interface Change {
        SharedCredentials apply(SharedCredentials known) throws IOException;
    }

    /**
     * Commits a change, and has the machines update their copies.
     *
     * @param isDone takes the credentials before and after the change
     */
    private MachineAccess.Outcome change(
            Transport machines,
            boolean addsKey,
            Change change,
            BiPredicate<SharedCredentials, SharedCredentials> isDone)
            throws IOException, InterruptedException {
        adopt();
        SharedCredentials before = value().readLatest().orElse(SharedCredentials.NONE);
        SharedCredentials after =
                value().update(known ->
                                Optional.of(change.apply(known.orElse(SharedCredentials.NONE))))
                        .value()
                        .orElseThrow();
        if (!isDone.test(before, after)) {
            return new MachineAccess.Outcome(false, List.of());
        }
        Map<String, String[]> answers = ask(machines, UPDATE, addsKey);
        String[] silent = {
            "it has not confirmed the change, and applies it when it is back in the cluster"
        };
        List<String> warnings = new ArrayList<>();
        for (Member member : node().state().membership().members()) {
            for (String warning : answers.getOrDefault(member.name(), silent)) {
                warnings.add(member.name() + ": " + warning);
            }
        }
        return new MachineAccess.Outcome(true, warnings);
    }

    AuditEntry[] otherAudits(int count, Transport machines) throws IOException {
        Map<String, AuditEntry[]> answers = ask(machines, AUDIT, count);
        answers.remove(node().self());
        return answers.values().stream().flatMap(Arrays::stream).toArray(AuditEntry[]::new);
    }

    /** Returns the responses of the machines that are online and answer in time. */
    private <Q, R> Map<String, R> ask(Transport machines, Operation<Q, R> operation, Q request)
            throws IOException {
        ClusterState state = node().state();
        List<Callable<Map.Entry<String, R>>> calls = new ArrayList<>();
        for (Member member : state.membership().members()) {
            String name = member.name();
            if (state.isUp(name)) {
                calls.add(() -> Map.entry(name, machines.call(name, operation, request)));
            }
        }
        Map<String, R> answers = new TreeMap<>();
        ParallelCalls.invokeAll(calls, ANSWER_LIMIT).stream()
                .flatMap(Optional::stream)
                .forEach(answer -> answers.put(answer.getKey(), answer.getValue()));
        return answers;
    }

    private String[] update(boolean reportsObstacles) throws IOException, InterruptedException {
        var _ = value().readLatest();
        try {
            copy();
        } catch (IOException failed) {
            return new String[] {"it cannot store the change: " + failed.getMessage()};
        }
        return reportsObstacles
                ? AuthorizedKeys.of(environment).obstacle().stream().toArray(String[]::new)
                : new String[0];
    }

    @Override
    public void start(DaemonContext daemon) {
        follow(daemon.node());
    }

    void follow(Supplier<Optional<ClusterNode>> node) {
        running = node;
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        node.subscribeState(state -> {
            Optional<SharedCredentials> now = TYPE.read(state, NAME);
            if (!now.equals(seen)) {
                seen = now;
                loop.wake();
            }
        });
    }

    @Override
    public void caughtUp(ClusterNode node) {
        caughtUp = node;
        loop.start();
        loop.wake();
    }

    private void round() throws IOException, InterruptedException {
        if (running.get().filter(each -> each.equals(caughtUp)).isPresent()) {
            copy();
            adopt();
        }
    }

    private synchronized void copy() throws IOException {
        SharedCredentials shared = value().read().orElse(SharedCredentials.NONE);
        tokens().copy(shared);
        AuthorizedKeys keys = AuthorizedKeys.of(environment);
        keys.update(shared.all());
        List<String> found = new ArrayList<>();
        for (Credential each : shared.all()) {
            String key = each.sshKey();
            if (key != null && keys.admitsOtherwise(key)) {
                found.add(
                        "the key of '%s' also has a line without its role in %s; remove that line"
                                .formatted(each.name(), keys.file()));
            }
        }
        unrestricted = List.copyOf(found);
    }

    @Override
    public List<String> problems() {
        return unrestricted;
    }

    /** Gives the cluster the tokens that this machine has created on its own. */
    private void adopt() throws IOException, InterruptedException {
        List<Credential> stored = tokens().all();
        String self = node().self();
        if (!stored.stream().allMatch(Credential::shared)) {
            value().update(known ->
                    Optional.of(known.orElse(SharedCredentials.NONE).adopting(stored, self)));
        }
    }

    private synchronized TokenStore tokens() throws IOException {
        if (tokens == null) {
            tokens = new TokenStore(MachineAccess.directory(environment));
        }
        return tokens;
    }

    private ReplicatedValue<SharedCredentials> value() throws IOException {
        return new ReplicatedValue<>(node(), TYPE, NAME);
    }

    private ClusterNode node() throws IOException {
        return running.get()
                .orElseThrow(() ->
                        CallFailedException.unavailable(
                                "the cluster is not running on this machine"));
    }

    @Override
    public void close() {
        loop.stop();
    }
}
