package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.CacheSection;
import io.aplomb.base.Diagnostics;
import org.jspecify.annotations.Nullable;

/**
 * The compiler for the {@code vcl} line of a {@code cache} section, which the cache module declares
 * as a service.
 */
public interface VclCompiler {
    /**
     * Compiles a file.
     *
     * @param files reads the file and those that it includes
     * @return the program, or null if an error was added to the diagnostics
     */
    CacheSection.@Nullable Program compile(
            String file, FileResolver files, Diagnostics diagnostics);
}
