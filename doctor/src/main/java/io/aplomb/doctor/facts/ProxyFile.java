package io.aplomb.doctor.facts;

import io.aplomb.balancer.model.ProxyConfig;
import io.aplomb.base.Diagnostic;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A parsed load balancer configuration.
 *
 * @param files its files, in order
 * @param config null if it is invalid
 */
public record ProxyFile(
        List<String> files,
        Language language,
        @Nullable ProxyConfig config,
        List<Diagnostic> diagnostics) {
    public ProxyFile {
        files = List.copyOf(files);
        diagnostics = List.copyOf(diagnostics);
    }

    /** The language of the files. */
    public enum Language {
        HAPROXY,
        NGINX,
        VCL
    }

    /** Returns the display name. */
    public String name() {
        return String.join(" ", files);
    }
}
