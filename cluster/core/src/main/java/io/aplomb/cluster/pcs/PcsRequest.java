package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.time.OffsetDateTime;
import java.util.List;

/**
 * A pcs command line and its context.
 *
 * @param cib the CIB to operate on, with configuration and status
 * @param args the arguments after {@code pcs}, including options such as {@code --force} but not
 *     {@code -f FILE}, which the caller handles and removes
 * @param live whether the CIB is that of a running cluster; for a file, pcs refuses to wait or to
 *     contact the cluster
 * @param now the current time, for rules and lifetimes
 * @param agents the available resource agents
 */
public record PcsRequest(
        Element cib, List<String> args, boolean live, OffsetDateTime now, AgentCatalog agents) {

    /** Copies the arguments. */
    public PcsRequest {
        args = List.copyOf(args);
    }
}
