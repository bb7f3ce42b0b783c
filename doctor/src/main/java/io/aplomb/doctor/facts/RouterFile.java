package io.aplomb.doctor.facts;

import io.aplomb.base.Diagnostic;
import io.aplomb.vip.model.VrrpConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parsed VRRP configuration.
 *
 * @param config null if it is invalid
 */
public record RouterFile(String file, @Nullable VrrpConfig config, List<Diagnostic> diagnostics) {
    public RouterFile {
        diagnostics = List.copyOf(diagnostics);
    }
}
