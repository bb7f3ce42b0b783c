package io.aplomb.platform.apply;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.base.ShellQuoting;
import io.aplomb.cluster.cli.command.ClusterUsage;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.databases.admin.DatabaseAccessClient;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.admin.DatabaseAdminClient;
import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.host.command.AdminChannel;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.AdminClient;
import io.aplomb.host.rpc.AdminRequest;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.node.Upload;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.release.Archive;
import io.aplomb.sites.node.SiteAdmin;
import io.aplomb.sites.node.SiteAdminClient;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.BackupAdminClient;
import io.aplomb.storage.backup.node.RestoreAdmin;
import io.aplomb.storage.backup.node.RestoreAdminClient;
import io.aplomb.storage.volume.node.VolumeAdmin;
import io.aplomb.storage.volume.node.VolumeAdminClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The cluster behind a daemon's admin socket. Thread-safe. */
public final class DaemonCluster implements Cluster {
    /** Every upload passes through the local daemon, which encrypts it. */
    private static final int CONCURRENT_STEPS = 4;

    private final Path socket;
    private final String self;
    private final String user;
    private final LocalSession session;
    private final AplombPlatform platform;
    private final Consumer<String> progress;
    private final AtomicReference<@Nullable RunLock> heldLock = new AtomicReference<>();

    /**
     * Creates the client, without connecting.
     *
     * @param environment locates the daemon, and names its machine and the user
     * @param progress receives the lines that commands print
     */
    public DaemonCluster(Map<String, String> environment, Consumer<String> progress) {
        this.socket = StateDirectory.of(environment).socket();
        this.self = EventJournal.nodeName(environment);
        this.user = LocalSession.user(environment);
        this.session = LocalSession.of(environment, progress);
        this.platform = new AplombPlatform(environment);
        this.progress = progress;
    }

    /** Returns the name of the daemon's machine. */
    public String self() {
        return self;
    }

    @Override
    public String author() {
        return session.author();
    }

    @Override
    public void report(String line) {
        progress.accept(line);
    }

    @Override
    public PlatformSnapshot snapshot() throws IOException {
        return platform.snapshot();
    }

    @Override
    public AtomicReference<@Nullable RunLock> heldLock() {
        return heldLock;
    }

    @Override
    public MachineClient machine(String name) {
        return new MachineClient(platform.daemons(), name, holder());
    }

    @Override
    public void upload(String machine, Archive archive, Artifact artifact, Consumer<String> lines)
            throws IOException, InterruptedException {
        new Upload(socket, machine(machine), artifact, lines).run(archive);
    }

    @Override
    public MachineClient local() {
        return machine(self);
    }

    @Override
    public Map<String, Map<String, String>> files() throws IOException {
        Map<String, Map<String, String>> files = new HashMap<>();
        for (Document each : platform.documents()) {
            String name = each.name().name();
            if (name.equals(Desired.HAPROXY) || name.equals(Desired.VCL)) {
                files.computeIfAbsent(each.name().machine(), _ -> new HashMap<>())
                        .put(name, platform.text(each.name(), Optional.empty()));
            }
        }
        return files;
    }

    @Override
    public void change(ClusterChange change) throws IOException {
        confirmLock();
        for (List<String> command : change.commands()) {
            List<String> arguments = new ArrayList<>(command);
            if (ClusterUsage.pcsSubcommands().contains(command.getFirst())) {
                arguments.addFirst("pcs");
            }
            List<String> withheld =
                    new ArrayList<>(
                            List.of("aplomb %s has failed".formatted(ShellQuoting.line(command))));
            Consumer<String> lines = change.isQuiet() ? withheld::add : progress;
            TerminalCaller caller =
                    new TerminalCaller(request(arguments), change.files(), lines, lines);
            try (Waiting _ = new Waiting(this::reportTransitions)) {
                if (AdminClient.execute(socket, caller) != 0) {
                    throw new IOException(String.join("\n", withheld));
                }
            }
        }
    }

    private void reportTransitions() throws IOException {
        ClusterOverview cluster = snapshot().cluster();
        if (cluster == null) {
            return;
        }
        for (ClusterOverview.ResourceStatus resource : cluster.resources()) {
            if (Set.of("Starting", "Stopping").contains(resource.role())) {
                report(
                        "waiting, because %s is %s"
                                .formatted(
                                        resource.id(), resource.role().toLowerCase(Locale.ROOT)));
            }
        }
    }

    @Override
    public DatabaseAdmin databases() {
        return new DatabaseAdminClient(channel());
    }

    /** Returns the access to the data of the replica sets. */
    public DatabaseAccess databaseAccess() {
        return new DatabaseAccessClient(channel());
    }

    @Override
    public VolumeAdmin volumes() {
        return new VolumeAdminClient(channel());
    }

    @Override
    public BackupAdmin backups() {
        return new BackupAdminClient(channel());
    }

    @Override
    public RestoreAdmin restores() {
        return new RestoreAdminClient(channel());
    }

    @Override
    public SiteAdmin sites() {
        return new SiteAdminClient(channel());
    }

    private AdminChannel channel() {
        return new AdminChannel(
                socket, new TerminalCaller(request(List.of()), Map.of(), _ -> {}, progress));
    }

    private AdminRequest request(List<String> arguments) {
        return new AdminRequest(arguments, Map.of("USER", user), 0, 0);
    }

    @Override
    public void configure(String file, String text, List<String> machines, int watchS)
            throws IOException {
        confirmLock();
        requireDone(
                platform.configurations()
                        .put(file, text, machines, watchS * 1000L, user, "aplomb apply"));
    }

    @Override
    public void act(Action action) throws IOException {
        requireDone(platform.act(action, user));
    }

    private static void requireDone(ActionOutcome outcome) throws IOException {
        if (!outcome.done()) {
            throw new IOException(outcome.text());
        }
    }

    @Override
    public int concurrentSteps() {
        return CONCURRENT_STEPS;
    }

    @Override
    public long nowMs() {
        return session.nowMs();
    }

    @Override
    public void pause() throws InterruptedException {
        session.pause();
    }
}
