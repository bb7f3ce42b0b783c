package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostic;
import io.aplomb.vip.model.VrrpConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Result of loading a configuration.
 *
 * @param config null if there is any error
 * @param diagnostics all errors, warnings and notices, in file order
 */
public record LoadResult(@Nullable VrrpConfig config, List<Diagnostic> diagnostics) {

    public LoadResult {
        diagnostics = List.copyOf(diagnostics);
    }
}
