package io.aplomb.balancer.expr.pattern;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provider of the files that expressions refer to (pattern lists and maps). This module does no
 * file I/O itself.
 */
public interface SampleResources {

    /** Provider without any files, for standalone expressions. */
    SampleResources NONE = _ -> null;

    /** Returns the file's lines without terminators, or null if it cannot be read. */
    @Nullable List<String> lines(String path);

    /** Returns the IPv4 address of a host named in an ACL, or null if it cannot be resolved. */
    default @Nullable String address(String host) {
        return null;
    }
}
