package io.aplomb.lab.progres;

import io.aplomb.lab.machine.LabMachine;
import java.util.Set;
import java.util.TreeSet;

/** Which Tomcats a balancer sends students to, by its own statistics. */
final class Servers {

    static final int ALL = 4;

    private static final int PORT = 8404;
    private static final String BACKEND = "tomcats";
    private static final int NAME = 1;
    private static final int STATUS = 17;

    private Servers() {}

    /** Those that are up; none when the balancer does not answer. */
    static Set<String> up(LabMachine balancer) {
        Set<String> up = new TreeSet<>();
        for (String line : Page.of(balancer, PORT, "/;csv").orElse("").lines().toList()) {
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
