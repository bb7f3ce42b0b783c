package io.aplomb.doctor.gather;

import com.google.gson.FieldNamingPolicy;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.api.platform.SiteStatus;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cli.client.ClusterRun;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.doctor.facts.HeartbeatStatus;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Queries the cluster daemon on this machine. */
public final class RunningCluster {
    private RunningCluster() {}

    /**
     * Returns the CIB; empty if no daemon runs or responds.
     *
     * @param environment locates the daemon
     */
    public static Optional<Element> cib(Map<String, String> environment) {
        return run(environment, "pcs", "cluster", "cib")
                .flatMap(text -> CibReader.read(text, "cluster", new Diagnostics()));
    }

    /**
     * Returns the heartbeats with each other node; empty if no node runs here.
     *
     * @param environment locates the daemon
     */
    public static List<HeartbeatStatus> heartbeats(Map<String, String> environment) {
        return run(environment, "pcs", "quorum", "status", "--output-format=json")
                .map(RunningCluster::parseHeartbeats)
                .orElse(List.of());
    }

    /**
     * Returns the replicated databases; empty if no node runs here.
     *
     * @param environment locates the daemon
     */
    public static List<DatabaseStatus> databases(Map<String, String> environment) {
        return run(environment, "db", "status", "--json")
                .flatMap(json -> parse(json, DatabaseStatus[].class))
                .map(List::of)
                .orElse(List.of());
    }

    /**
     * Returns the replicated volumes; empty if no node runs here.
     *
     * @param environment locates the daemon
     */
    public static List<VolumeStatus> volumes(Map<String, String> environment) {
        return run(environment, "volume", "status", "--json")
                .flatMap(json -> parse(json, VolumeStatus[].class))
                .map(List::of)
                .orElse(List.of());
    }

    /**
     * Returns the mirrors; empty if no node runs here.
     *
     * @param environment locates the daemon
     */
    public static List<MirrorStatus> mirrors(Map<String, String> environment) {
        return run(environment, "mirror", "status", "--json")
                .flatMap(json -> parse(json, MirrorStatus[].class))
                .map(List::of)
                .orElse(List.of());
    }

    /**
     * Returns the backup jobs; empty if no node runs here.
     *
     * @param environment locates the daemon
     */
    public static List<BackupStatus> backups(Map<String, String> environment) {
        return run(environment, "backup", "status", "--json")
                .flatMap(json -> parse(json, BackupStatus[].class))
                .map(List::of)
                .orElse(List.of());
    }

    /**
     * Returns the site; empty if no node runs here, or the cluster is not linked to another.
     *
     * @param environment locates the daemon
     */
    public static Optional<SiteStatus> site(Map<String, String> environment) {
        return run(environment, "site", "status", "--json")
                .flatMap(json -> parse(json, SiteStatus.class));
    }

    private static <T> Optional<T> parse(String json, Class<T> type) {
        try {
            return Optional.of(Json.read(json, type));
        } catch (IOException _) {
            return Optional.empty(); // a daemon of another version
        }
    }

    private static List<HeartbeatStatus> parseHeartbeats(String json) {
        Gson gson =
                new GsonBuilder()
                        .setFieldNamingPolicy(FieldNamingPolicy.LOWER_CASE_WITH_UNDERSCORES)
                        .create();
        JsonElement peers = JsonParser.parseString(json).getAsJsonObject().get("heartbeats");
        return List.of(gson.fromJson(peers, HeartbeatStatus[].class));
    }

    private static Optional<String> run(
            Map<String, String> environment, String program, String... arguments) {
        if (!Files.exists(StateDirectory.of(environment).socket())) {
            return Optional.empty();
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        PrintStream discard =
                new PrintStream(PrintStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        int code =
                new ClusterRun(
                                environment,
                                InputStream.nullInputStream(),
                                out,
                                discard,
                                AgentCatalog.none())
                        .run(program, List.of(arguments));
        return code == 0 ? Optional.of(text.toString(StandardCharsets.UTF_8)) : Optional.empty();
    }
}
