package io.aplomb.cluster.pcs;

import java.util.ArrayList;
import java.util.List;

/** Rejects bundle commands, because Aplomb does not manage containers. */
final class Bundles {

    static final String REFUSAL =
            "bundles are not supported: run the container as a systemd unit (for"
                    + " example from a podman Quadlet file) and create a resource"
                    + " 'systemd:NAME', or use the agent ocf:heartbeat:podman or"
                    + " ocf:heartbeat:docker, cloned if you need several";

    private Bundles() {}

    /** {@code pcs resource bundle}. */
    static PcsResult refuse(Invocation call) {
        List<String> lines = new ArrayList<>(call.reports().lines());
        lines.add("Error: " + REFUSAL);
        return new PcsResult.Refused(lines);
    }
}
