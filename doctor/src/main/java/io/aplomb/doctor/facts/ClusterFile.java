package io.aplomb.doctor.facts;

import io.aplomb.base.Diagnostic;
import io.aplomb.cluster.model.Element;
import java.util.List;

/**
 * A cluster: the one of this machine, or one that a file describes.
 *
 * @param name of the file; {@code cluster} for the one that runs
 * @param voters names of the nodes whose voices count
 * @param base its information base
 */
public record ClusterFile(
        String name, List<String> voters, Element base, List<Diagnostic> diagnostics) {
    /** Keeps copies. */
    public ClusterFile {
        voters = List.copyOf(voters);
        diagnostics = List.copyOf(diagnostics);
    }
}
