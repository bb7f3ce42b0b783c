package io.aplomb.balancer.nginx;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import java.util.List;

/** The files a configuration names, and those that its {@code include} lines match. */
public interface NginxFiles extends FileResolver {

    /**
     * The files whose path matches, sorted; none when nothing does.
     *
     * @param pattern a path with {@code * ? [...]}, as glob(7) reads it
     */
    List<String> matching(String pattern);
}
