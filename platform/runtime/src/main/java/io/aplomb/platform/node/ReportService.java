package io.aplomb.platform.node;

import io.aplomb.cluster.agent.AgentPaths;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.daemon.report.ReportFiles;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The service that gives {@code aplomb report} the platform file and the logs of this machine's
 * servers. Thread-safe.
 */
public final class ReportService implements DaemonService {

    /** About 2000 lines. The command keeps all files in memory. */
    private static final int TAIL_BYTES = 256 << 10;

    private static final int APPLICATION_LINES = 2_000;

    private interface Text {
        String read() throws IOException;
    }

    @Override
    public void addHandlers(Operations operations, DaemonContext daemon) {
        JournalStore store = new JournalStore(daemon.state(), daemon.node());
        operations
                .on(
                        ReportFiles.LIST,
                        _ -> files(daemon, store.node()).keySet().toArray(String[]::new))
                .on(ReportFiles.READ, name -> read(daemon, store.node(), name));
    }

    /** A file is not returned unless every secret could be looked for. */
    private static String read(DaemonContext daemon, ClusterNode node, String name)
            throws IOException {
        Text file = files(daemon, node).get(name);
        if (file == null) {
            throw CallFailedException.notFound("there is no file " + name);
        }
        SecretExpansion secrets = new SecretExpansion(SecretSource.of(node::state, daemon.state()));
        node.state()
                .secrets()
                .keySet()
                .forEach(secret -> secrets.expand(SecretReferences.inUrl(secret)));
        Optional<String> failure = secrets.failure();
        if (failure.isPresent()) {
            throw new IOException("cannot remove the secrets: " + failure.get());
        }
        return secrets.redact(file.read());
    }

    private static Map<String, Text> files(DaemonContext daemon, ClusterNode node)
            throws IOException {
        Map<String, Text> files = new TreeMap<>();
        ClusterState state = node.state();
        if (JournalStore.exists(state)) {
            files.put(ReportFiles.PLATFORM_FILE, () -> platformFile(state));
        }
        for (Instance instance : Instance.all(state.cib())) {
            if (instance.machine().isEmpty() || instance.machine().equals(node.self())) {
                files.put(
                        ReportFiles.APPLICATION_LOG + instance.application() + ".log",
                        () -> output(daemon, node.self(), instance.application()));
            }
        }
        addLogs(
                files,
                "resource-",
                AgentPaths.of("", daemon.state()).state().resolve("agent-logs"),
                ".log");
        addLogs(files, "mysql-", Path.of("/var/log/mysql"), "error.log");
        addLogs(files, "gluster-", Path.of("/var/log/glusterfs"), ".log");
        addLogs(files, "gluster-brick-", Path.of("/var/log/glusterfs/bricks"), ".log");
        return files;
    }

    /** The path of a webhook or of a heartbeat URL is its credential, so no URL keeps its path. */
    private static String platformFile(ClusterState state) throws IOException {
        return JournalStore.read(state, RunValue.REVISIONS).all().reversed().stream()
                .findFirst()
                .orElseThrow(() -> new IOException("not recorded yet; run: aplomb apply"))
                .text()
                .replaceAll("(https?://[^\\s/\"']+/)[^\\s\"']+", "$1***");
    }

    private static String output(DaemonContext daemon, String self, String application)
            throws IOException {
        return new ApplicationClient(daemon.transport(), self)
                .logs(new LogQuery(application, "", 0, APPLICATION_LINES)).stream()
                        .map(line -> line.labeled(self) + "\n")
                        .collect(Collectors.joining());
    }

    private static void addLogs(
            Map<String, Text> files, String prefix, Path directory, String suffix) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try {
            LogDirectory logs = new LogDirectory(directory);
            for (String name : logs.names()) {
                if (name.endsWith(suffix)) {
                    files.put(prefix + name, () -> tail(logs, name));
                }
            }
        } catch (IOException unreadable) {
            files.put(
                    prefix + "logs",
                    () -> {
                        throw unreadable;
                    });
        }
    }

    /** A line that was cut is left out, because the rest of a secret would not be recognized. */
    private static String tail(LogDirectory logs, String name) throws IOException {
        try (FileChannel channel = logs.open(name)) {
            long start = Math.max(0, channel.size() - TAIL_BYTES);
            String text =
                    new String(
                            Channels.newInputStream(channel.position(start)).readNBytes(TAIL_BYTES),
                            StandardCharsets.UTF_8);
            return text.substring(
                    start == 0 ? 0 : text.indexOf('\n') + 1, text.lastIndexOf('\n') + 1);
        }
    }
}
