package io.aplomb.daemon.report;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.console.backend.Platform;
import io.aplomb.daemon.platform.AplombPlatform;
import io.aplomb.daemon.status.VerdictText;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Collects the files of a report. What cannot be obtained is listed in {@code missing.txt}, because
 * a report is needed most when some machines do not respond. Not thread-safe.
 */
final class ReportContents {
    static final String MISSING = "missing.txt";

    private static final int LOG_LINES = 10_000;
    private static final Duration INCIDENT_PERIOD = Duration.ofDays(7);

    private static final Map<String, List<String>> CLUSTER_COMMANDS =
            Map.of(
                    "cluster/status.txt", List.of("status", "--full"),
                    "cluster/cib.xml", List.of("cluster", "cib"),
                    "cluster/events.jsonl", List.of("cluster", "events"));

    private interface Source {
        String text() throws IOException;
    }

    private final AplombPlatform platform;
    private final ReportCommand.Pcs pcs;
    private final boolean withApplications;
    private final Consumer<String> progress;
    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();

    ReportContents(
            AplombPlatform platform,
            ReportCommand.Pcs pcs,
            boolean withApplications,
            Consumer<String> progress) {
        this.withApplications = withApplications;
        this.platform = platform;
        this.pcs = pcs;
        this.progress = progress;
    }

    /**
     * Returns the text of each file by its relative path, with secrets removed.
     *
     * @throws IOException if not even the machines can be listed
     */
    Map<String, String> collect() throws IOException {
        PlatformSnapshot snapshot = platform.snapshot();
        add("status.txt", () -> VerdictText.of(snapshot.name(), PlatformVerdict.of(snapshot)));
        add("status.json", () -> Json.write(snapshot));
        for (MachineStatus machine : snapshot.machines()) {
            addLog(machine);
            if (machine.reachable() && snapshot.cluster() != null) {
                addServerFiles(machine.name());
            }
        }
        addConfigurations();
        if (snapshot.cluster() != null) {
            CLUSTER_COMMANDS.forEach((name, arguments) -> add(name, () -> pcs.run(arguments)));
        }
        add("incidents.json", () -> platform.incidents(INCIDENT_PERIOD));
        add("doctor.json", () -> platform.findings(false));
        if (!missing.isEmpty()) {
            files.put(MISSING, String.join("\n", missing) + "\n");
        }
        return Redaction.apply(files);
    }

    private void addLog(MachineStatus machine) {
        String name = path(machine.name(), "log.txt");
        if (machine.reachable()) {
            add(name, () -> String.join("\n", platform.log(machine.name(), LOG_LINES)) + "\n");
        } else {
            missing.add(name + ": the machine does not respond");
        }
    }

    private void addServerFiles(String machine) {
        try {
            for (String file :
                    platform.daemons().call(machine, ReportFiles.LIST, Operation.EMPTY)) {
                String name = file.equals(ReportFiles.PLATFORM_FILE) ? file : path(machine, file);
                boolean wanted = withApplications || !file.startsWith(ReportFiles.APPLICATION_LOG);
                if (wanted && !files.containsKey(name)) {
                    add(name, () -> platform.daemons().call(machine, ReportFiles.READ, file));
                }
            }
        } catch (IOException failed) {
            missing.add("the servers' logs of %s: %s".formatted(machine, failed.getMessage()));
        }
    }

    private void addConfigurations() {
        try {
            for (Platform.Document document : platform.documents()) {
                if (!document.language().equals("cib")) {
                    add(
                            path(document.name().machine(), document.name().name()),
                            () -> platform.text(document.name(), Optional.empty()));
                }
            }
        } catch (IOException failed) {
            missing.add("the configuration files: " + failed.getMessage());
        }
    }

    /** Returns a path that stays in the archive's directory, whatever another machine reported. */
    private static String path(String machine, String file) {
        return "machines/" + component(machine) + "/" + component(file);
    }

    private static String component(String name) {
        return name.replaceAll("[^\\w.-]|^\\.", "_");
    }

    private void add(String name, Source source) {
        progress.accept(name);
        try {
            files.put(name, source.text());
        } catch (IOException failed) {
            missing.add(name + ": " + failed.getMessage());
        }
    }
}
