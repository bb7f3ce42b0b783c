package io.aplomb.lab.demo;

import io.aplomb.lab.machine.LabMachine;
import java.util.Set;
import java.util.TreeSet;

/** Reads the state of the Tomcats from a load balancer's statistics page. */
final class TomcatServers {

    static final int ALL = 4;

    private static final int PORT = 8404;
    private static final String BACKEND = "tomcats";
    private static final int NAME = 1;
    private static final int STATUS = 17;

    private TomcatServers() {}

    /** Returns the servers that are up; empty if the load balancer does not respond. */
    static Set<String> up(LabMachine balancer) {
        Set<String> up = new TreeSet<>();
        for (String line : LocalHttp.fetch(balancer, PORT, "/;csv").orElse("").lines().toList()) {
            String[] columns = line.split(",", -1);
            if (columns.length > STATUS
                    && columns[0].equals(BACKEND)
                    && !columns[NAME].equals("BACKEND")
                    && columns[STATUS].startsWith("UP")) {
                up.add(columns[NAME]);
            }
        }
        return up;
    }
}
