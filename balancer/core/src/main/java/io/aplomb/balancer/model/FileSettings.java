package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The directives with which a location serves files.
 *
 * @param indexes the arguments of {@code index}
 * @param maxRanges {@code max_ranges}; 0 disables ranges
 * @param listing null unless {@code autoindex} is on
 * @param varies {@code gzip_vary}
 * @param logsMissing {@code log_not_found}
 */
public record FileSettings(
        DocumentRoot root,
        List<LogFormat> indexes,
        MediaTypes types,
        Validation validation,
        int maxRanges,
        @Nullable Listing listing,
        Precompressed precompressed,
        boolean varies,
        boolean logsMissing) {
    public FileSettings {
        indexes = List.copyOf(indexes);
    }

    /** {@code etag} and {@code if_modified_since}. */
    public record Validation(boolean hasEtag, Comparison ifModifiedSince) {}

    /** The values of {@code if_modified_since}. */
    public enum Comparison {
        OFF,
        EXACT,
        BEFORE
    }

    /** {@code autoindex_exact_size} and {@code autoindex_localtime}. */
    public record Listing(boolean exactSizes, boolean localTime) {}

    /** The values of {@code gzip_static}. */
    public enum Precompressed {
        OFF,
        ON,
        ALWAYS
    }
}
