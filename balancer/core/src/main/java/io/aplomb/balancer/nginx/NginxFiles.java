package io.aplomb.balancer.nginx;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import java.util.List;

/** File access for an nginx configuration, including the globs of {@code include}. */
public interface NginxFiles extends FileResolver {

    /**
     * Returns the matching paths, sorted.
     *
     * @param pattern a glob(7) pattern with {@code * ? [...]}
     */
    List<String> matching(String pattern);
}
