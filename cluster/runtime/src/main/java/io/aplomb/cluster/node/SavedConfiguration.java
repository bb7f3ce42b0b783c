package io.aplomb.cluster.node;

import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.Element;
import io.aplomb.host.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A copy of the latest configuration in the state directory, for display only. A restarted node
 * applies its log only once it has quorum, and would otherwise show an old or empty configuration
 * until then. Thread-safe.
 */
public final class SavedConfiguration {
    private final Path file;

    /** Creates an instance for a state directory. */
    public SavedConfiguration(Path state) {
        this.file = state.resolve("last-cib.xml");
    }

    /** Saves the configuration of a state. */
    public void save(ClusterState state) throws IOException {
        String text = CibWriter.write(state.cib().withChildren(List.of(state.configuration())));
        AtomicFile.write(
                file,
                text.getBytes(StandardCharsets.UTF_8),
                AtomicFile.Mode.PRIVATE,
                AtomicFile.Option.NO_SYNC);
    }

    /** Returns whether the file is missing, or has an earlier configuration than a state. */
    boolean isOlderThan(ClusterState state) {
        return read().map(saved -> epoch(saved) < epoch(state.cib())).orElse(true);
    }

    /**
     * Returns the state to show when the cluster does not respond. If the node has applied nothing
     * since it started, that is the latest configuration it knows, with itself as the only online
     * node.
     */
    public ClusterState lastKnownState(ClusterNode node) {
        ClusterState state = node.state();
        if (node.view().appliedIndex() > 0) {
            return state;
        }
        Element cib = read().filter(saved -> epoch(saved) > epoch(state.cib())).orElse(state.cib());
        Element status = Element.of("status", Map.of());
        for (Element each : cib.childOrEmpty("configuration").childOrEmpty("nodes").children()) {
            if (node.self().equals(each.attribute("uname"))) {
                status = status.withChild(online(each));
            }
        }
        return state.with(
                cib.without("dc-uuid")
                        .withoutChildren(child -> child.is("status"))
                        .withChild(status));
    }

    private static Element online(Element node) {
        return Element.of("node_state", node.attributes())
                .with("in_ccm", "true")
                .with("crmd", "online")
                .with("join", "member")
                .with("expected", "member");
    }

    private Optional<Element> read() {
        try {
            return CibReader.readFragment(
                    Files.readString(file), file.toString(), new Diagnostics());
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static long epoch(Element cib) {
        return Long.parseLong(cib.attribute("epoch", "0"));
    }

    /** Returns a writer that repeats a save that has failed. The caller closes it. */
    RetriedWrite<ClusterState> retriedWrite() {
        return new RetriedWrite<>("configuration", this::save);
    }
}
