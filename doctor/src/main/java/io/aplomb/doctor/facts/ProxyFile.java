package io.aplomb.doctor.facts;

import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A configuration of a load balancer.
 *
 * @param files that it is of, in order
 * @param config null where it is refused
 */
public record ProxyFile(
        List<String> files, @Nullable ProxyConfig config, List<Diagnostic> diagnostics) {
    /** Keeps copies. */
    public ProxyFile {
        files = List.copyOf(files);
        diagnostics = List.copyOf(diagnostics);
    }

    /** What people call it. */
    public String name() {
        return String.join(" ", files);
    }
}
