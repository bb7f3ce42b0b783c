package io.aplomb.platform.cli;

import io.aplomb.api.platform.ServiceOverview;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import io.aplomb.platform.node.MachineClient;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.rehearsal.FrequentPages;
import io.aplomb.platform.remote.RemoteSite;
import io.aplomb.storage.backup.JobReport;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The running platform whose release is rehearsed. The rehearsal reads its access log and its last
 * file, and records the time of the restore. A failure of any of these is only a warning. Not
 * thread-safe.
 */
public final class Production {
    private final Platform site;
    private final Map<String, MachineClient> nodes = new LinkedHashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** The way to the nodes. */
    public interface Access {
        /** Returns the client of a node's daemon, or fails if that is not running. */
        MachineClient connect(String node) throws IOException, InterruptedException;
    }

    private Production(Platform site) {
        this.site = site;
    }

    /** Returns the access through the user's {@code ssh}. */
    public static Access ssh(Platform site, Map<String, String> environment) {
        return node -> SshTarget.client(RemoteSite.firstRunning(site, List.of(node), environment));
    }

    /** Returns a platform that is not contacted. */
    public static Production offline(Platform site) {
        return new Production(site);
    }

    /**
     * Connects to the nodes that have a balancer, or else to any.
     *
     * @param errors receives the reasons for which nodes are left out
     */
    public static Production connect(Platform site, Access access, Consumer<String> errors)
            throws InterruptedException {
        Production production = new Production(site);
        for (String node : site.nodes()) {
            try {
                if (production.nodes.isEmpty() || site.entry().balancers().contains(node)) {
                    production.nodes.put(node, access.connect(node));
                }
            } catch (IOException failed) {
                List<String> lines = String.valueOf(failed.getMessage()).lines().limit(2).toList();
                errors.accept(
                        "Warning: %s is left out: %s".formatted(node, lines.getLast().strip()));
            }
        }
        if (production.nodes.isEmpty()) {
            production.warnings.add(
                    "no node of %s was reached, so its access log was not read"
                            .formatted(site.name()));
        }
        return production;
    }

    /** Returns the most frequent pages of the access logs, by application. */
    public Map<String, List<String>> frequentPages() {
        Map<String, List<String>> pages = new HashMap<>();
        for (Application application : site.applications()) {
            long sinceUs =
                    ChronoUnit.MICROS.between(
                            Instant.EPOCH, Instant.now().minus(Duration.ofDays(3)));
            LogQuery query =
                    new LogQuery(application.name(), LogQuery.ACCESS, sinceUs, LogQuery.MAX_LINES);
            List<String> lines = new ArrayList<>();
            nodes.forEach((node, client) -> {
                try {
                    client.applications().logs(query).stream()
                            .map(LogLine::text)
                            .forEach(lines::add);
                } catch (IOException failed) {
                    warnings.add(
                            "the access log of %s was not read: %s"
                                    .formatted(node, failed.getMessage()));
                }
            });
            pages.put(application.name(), FrequentPages.of(application.name(), lines));
        }
        return pages;
    }

    /** Warns if the platform has another file or other releases than its backup. */
    public void compareWith(Source backup) {
        try {
            for (MachineClient client : nodes.values().stream().limit(1).toList()) {
                List<Revision> all = client.read(RunValue.REVISIONS).all();
                String digest = backup.bundleArtifact().digest();
                if (!all.isEmpty()
                        && all.getLast().files().artifacts().stream()
                                .noneMatch(artifact -> artifact.digest().equals(digest))) {
                    warnings.add(
                            "the backup lacks what was applied at %s, so the former version is an older one"
                                    .formatted(JobReport.time(all.getLast().timeMs())));
                }
            }
        } catch (IOException failed) {
            warnings.add("the backup was not compared with the last file: " + failed.getMessage());
        }
    }

    /** Records that the platform has been rebuilt from its backups, for its status. */
    public void record(ServiceOverview.LastRebuild rebuild) {
        try {
            for (MachineClient client : nodes.values().stream().limit(1).toList()) {
                var _ = client.update(RunValue.LAST_REBUILD, _ -> Optional.of(rebuild));
            }
        } catch (IOException failed) {
            warnings.add("the time of the restore was not recorded: " + failed.getMessage());
        }
    }

    /** Returns the warnings so far. */
    public List<String> warnings() {
        return warnings.stream().distinct().toList();
    }
}
