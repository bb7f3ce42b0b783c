package io.aplomb.balancer.service;

import io.aplomb.balancer.haproxy.compile.LoadResult;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import java.util.List;
import java.util.Map;

/** The service through which the cache turns a VCL file into a configuration of the balancer. */
public interface VclLoader {
    /**
     * Compiles a program. Errors are reported in the result.
     *
     * @param files the VCL file, optionally followed by a {@code varnish.params} file
     */
    LoadResult load(List<ConfigSource> files, Map<String, String> environment);
}
