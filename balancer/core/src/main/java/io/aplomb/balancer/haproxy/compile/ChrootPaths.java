package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.balancer.model.EndpointSpec;

/**
 * Effect of {@code chroot} on socket paths. Aplomb limits file access but keeps its root directory,
 * whereas HAProxy connects to unix sockets from inside that directory, so configurations name them
 * relative to it (manual 4.2 "server", "log").
 */
final class ChrootPaths {

    private ChrootPaths() {}

    /** Reads the directory before any line that names a socket. */
    static void read(ConfigTree tree, LoadContext load) {
        for (Section global : tree.of(SectionKind.GLOBAL)) {
            for (Statement statement : global.statements()) {
                if (statement.keyword().is("chroot") && statement.tokens().size() == 2) {
                    load.global().chroot =
                            load.paths().resolved(null, statement.tokens().getLast().text());
                }
            }
        }
    }

    /**
     * Resolves a server's socket, which need not exist yet. Leaves the path unchanged if the chroot
     * directory does not exist.
     */
    static EndpointSpec server(LoadContext load, EndpointSpec endpoint) {
        String root = load.global().chroot;
        return root != null
                        && endpoint instanceof EndpointSpec.Unix(String path)
                        && load.paths().exists(root)
                ? new EndpointSpec.Unix(joined(root, path))
                : endpoint;
    }

    /**
     * Resolves a log socket. Uses the socket outside the chroot if only that one exists, as with
     * {@code /dev/log} when no syslog daemon serves the chroot. HAProxy would lose those lines.
     */
    static EndpointSpec logger(LoadContext load, EndpointSpec endpoint) {
        EndpointSpec inside = server(load, endpoint);
        return exists(load, endpoint) && !exists(load, inside) ? endpoint : inside;
    }

    private static boolean exists(LoadContext load, EndpointSpec endpoint) {
        return endpoint instanceof EndpointSpec.Unix(String path) && load.paths().exists(path);
    }

    private static String joined(String root, String path) {
        return (root + "/" + path).replaceAll("/+", "/");
    }
}
