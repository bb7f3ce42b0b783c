package io.aplomb.doctor.gather;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cli.client.ClusterRun;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.pcs.AgentCatalog;
import io.aplomb.host.process.StateDirectory;
import java.io.ByteArrayOutputStream;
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
                        .run("pcs", List.of("cluster", "cib"));
        return code == 0
                ? CibReader.read(
                        text.toString(StandardCharsets.UTF_8), "cluster", new Diagnostics())
                : Optional.empty();
    }
}
