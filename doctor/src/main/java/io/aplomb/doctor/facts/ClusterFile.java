package io.aplomb.doctor.facts;

import io.aplomb.base.Diagnostic;
import io.aplomb.cluster.model.Element;
import java.util.List;

/**
 * The configuration of this machine's cluster, or of one described by a file.
 *
 * @param name the file name, or {@code cluster} for the running cluster
 * @param voters the names of the voting nodes
 * @param base the CIB
 */
public record ClusterFile(
        String name, List<String> voters, Element base, List<Diagnostic> diagnostics) {
    public ClusterFile {
        voters = List.copyOf(voters);
        diagnostics = List.copyOf(diagnostics);
    }
}
