package io.aplomb.balancer.expr.pattern;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Files that expressions name (pattern lists, maps). This module reads none itself. */
public interface SampleResources {

    /** Gives no file: for expressions that stand alone. */
    SampleResources NONE = _ -> null;

    /** The lines of the file, without line ends; null when it cannot be read. */
    @Nullable List<String> lines(String path);

    /** The IPv4 address of a host that an ACL names, or null when none is known. */
    default @Nullable String address(String host) {
        return null;
    }
}
