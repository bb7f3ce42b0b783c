package io.aplomb.platform.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.agent.ResourceAgent;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.FormerSecrets;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.job.JobState;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.plan.History;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The service that runs the applications' tasks and jobs. Thread-safe. */
public final class ApplicationService implements DaemonService {
    static final ValueType<History> HISTORY =
            ValueType.of("releases", History::encode, History::decode);
    static final String HISTORY_NAME = "history";

    private volatile Runnable resumption = () -> {};
    private final JobAgent jobs = new JobAgent();

    @Override
    public List<ResourceAgent> agents() {
        return List.of(jobs);
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        JournalStore store = new JournalStore(daemon.state(), daemon.node());
        SecretSource secrets = name -> new SecretStore(store.node(), daemon.state()).value(name);
        Releases releases = Releases.local();
        Tasks tasks =
                new Tasks(
                        AgentPaths.of("", daemon.state()),
                        releases,
                        secrets,
                        () -> daemon.node().get().flatMap(ApplicationService::engine));
        resumption = tasks::resumeWatches;
        var _ =
                operations
                        .onVoid(ApplicationClient.START, tasks::start)
                        .onVoid(ApplicationClient.BUILD, tasks::start)
                        .onVoid(ApplicationClient.BUILT, releases::endBuild)
                        .on(
                                ApplicationClient.WRITTEN,
                                new WritableReleases(Path.of(Artifact.RELEASES))::examine)
                        .on(
                                ApplicationClient.HOME,
                                account ->
                                        new ApplicationClient.Home(
                                                HomeDirectory.of(account).entriesIfOpen()))
                        .on(ApplicationClient.STATUS, tasks::status)
                        .on(ApplicationClient.CANCEL, tasks::cancel)
                        .on(
                                ApplicationClient.FILES,
                                name ->
                                        new ApplicationClient.Texts(
                                                files(ResourceStates.latest(store.node()), name)))
                        .on(
                                ApplicationClient.SECRET,
                                name -> secrets.value(requireUsed(store.node().state(), name)))
                        .on(
                                ApplicationClient.HISTORY,
                                _ -> history(store).readLatest().orElse(History.EMPTY))
                        .onVoid(
                                ApplicationClient.RECORD,
                                next ->
                                        history(store)
                                                .update(
                                                        _ -> Optional.of(next),
                                                        ReplicatedValue.Option.READ_LATEST))
                        .on(
                                ApplicationClient.JOBS,
                                _ ->
                                        JobRunner.TYPE
                                                .readAll(store.node().state())
                                                .toArray(JobState[]::new));
    }

    private static Optional<Engine> engine(ClusterNode node) {
        return SetStore.names(node.state()).contains(Database.SET)
                ? Optional.of(new SetStore(node, Database.SET).set().settings().engine())
                : Optional.empty();
    }

    private static ReplicatedValue<History> history(JournalStore store) throws IOException {
        return new ReplicatedValue<>(store.node(), HISTORY, HISTORY_NAME);
    }

    public static Map<String, String> balancerFiles(ClusterState state) {
        return files(state, Desired.HAPROXY);
    }

    private static Map<String, String> files(ClusterState state, String name) {
        Map<String, String> texts = new HashMap<>();
        state.documents().find(name).ifPresent(it -> texts.putAll(it.current().texts()));
        texts.keySet().removeIf(machine -> state.membership().find(machine).isEmpty());
        return texts;
    }

    /** The service reveals only what root could also read in the environment of an instance. */
    private static String requireUsed(ClusterState state, String secret) throws IOException {
        if (FormerSecrets.users(state.configuration(), secret).isEmpty()
                && Instance.all(state.cib()).stream()
                        .map(each -> each.definition().parameters().getOrDefault("environment", ""))
                        .noneMatch(each -> SecretReferences.in(each).contains(secret))) {
            throw new IOException("no application has the secret " + secret);
        }
        return secret;
    }

    @Override
    public void start(DaemonContext daemon) {
        jobs.use(daemon.state());
        Tasks.closeHomes();
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        jobs.attach(node);
    }

    @Override
    public void caughtUp(ClusterNode node) {
        // It may wait for a task that is being started or ended.
        Thread _ = Thread.ofVirtual().name("lock-watches").start(resumption);
    }

    @Override
    public void close() {
        jobs.close();
    }
}
