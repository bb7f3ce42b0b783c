package io.aplomb.doctor.facts;

import io.aplomb.base.Diagnostic;
import io.aplomb.vip.model.VrrpConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A configuration of virtual routers.
 *
 * @param config null where it is refused
 */
public record RouterFile(String file, @Nullable VrrpConfig config, List<Diagnostic> diagnostics) {
    /** Keeps a copy. */
    public RouterFile {
        diagnostics = List.copyOf(diagnostics);
    }
}
