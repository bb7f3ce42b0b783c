package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.syntax.ConfigTree;
import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.balancer.model.EndpointSpec;

/**
 * What {@code chroot} means for paths. Nothing is confined here, but HAProxy connects to unix
 * sockets from inside that directory, and so configurations name them as they are seen from there
 * (manual 4.2 "server", "log").
 */
final class Jail {

    private Jail() {}

    /** Takes the directory from the tree as it was written: the keyword has no handler. */
    static void read(ConfigTree tree, Load load) {
        for (Section global : tree.of(SectionKind.GLOBAL)) {
            for (Statement statement : global.statements()) {
                if (statement.keyword().is("chroot") && statement.words().size() == 2) {
                    load.global().chroot =
                            load.paths().resolved(null, statement.words().getLast().text());
                }
            }
        }
    }

    /** A server's socket, which need not be there yet. Without the directory there is no jail. */
    static EndpointSpec server(Load load, EndpointSpec endpoint) {
        String root = load.global().chroot;
        return root != null
                        && endpoint instanceof EndpointSpec.Unix(String path)
                        && load.paths().exists(root)
                ? new EndpointSpec.Unix(joined(root, path))
                : endpoint;
    }

    /**
     * A logger's socket. Where only the machine has one, as with {@code /dev/log} and no syslog
     * daemon that serves the jail, HAProxy loses the lines; here they go there.
     */
    static EndpointSpec logger(Load load, EndpointSpec endpoint) {
        EndpointSpec inside = server(load, endpoint);
        return exists(load, endpoint) && !exists(load, inside) ? endpoint : inside;
    }

    private static boolean exists(Load load, EndpointSpec endpoint) {
        return endpoint instanceof EndpointSpec.Unix(String path) && load.paths().exists(path);
    }

    private static String joined(String root, String path) {
        return (root + "/" + path).replaceAll("/+", "/");
    }
}
