package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of loading a configuration.
 *
 * @param config null if there is any error
 * @param diagnostics all errors and warnings, in file order
 */
public record LoadResult(@Nullable ProxyConfig config, List<Diagnostic> diagnostics) {

    public LoadResult {
        diagnostics = List.copyOf(diagnostics);
    }
}
