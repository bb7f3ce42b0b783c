package io.aplomb.lab.progres;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import io.aplomb.lab.machine.Signal;
import java.io.IOException;

/** Fault injection and status checks for the machines of the PROGRES lab. */
record ProgresLab(Lab lab) {

    private static final String SITE = "192.168.112.180";
    private static final String DATABASE = "192.168.112.175";

    private static final int FIRST_TOMCAT = 8081;

    /** The file in which the process agent records a resource's PID and start time. */
    private static final String PROCESS = "/run/aplomb-process/%s.pid";

    LabMachine machine(String name) {
        return lab.machine(name);
    }

    /** Kills the process of a cluster resource on a machine. */
    void kill(String machine, String resource) throws IOException {
        String _ =
                machine(machine)
                        .runChecked(
                                "sh",
                                "-c",
                                "kill -9 $(head -n 1 %s)".formatted(PROCESS.formatted(resource)));
    }

    /** Returns an identifier of a resource's current process, which changes with each start. */
    String process(String machine, String resource) throws IOException {
        return machine(machine).run("cat", PROCESS.formatted(resource)).output();
    }

    /** Kills one of the services that a machine starts at boot. */
    void killService(String machine, String name) throws IOException {
        LabService service = service(machine, name);
        if (service.process().isPresent()) {
            service.process().get().signal(Signal.KILL);
        }
    }

    void startService(String machine, String name) throws IOException {
        service(machine, name).start();
    }

    private LabService service(String machine, String name) {
        return machine(machine).services().named(name);
    }

    /** Returns whether the load balancer holds the site's address and has a server that is up. */
    boolean isBalancer(String machine) throws IOException {
        return machine(machine).holds(SITE) && !TomcatServers.up(machine(machine)).isEmpty();
    }

    /**
     * Returns whether the first machine serves the site and the other does not hold its address.
     */
    boolean isOnlyBalancer(String machine, String other) throws IOException {
        return isBalancer(machine) && !machine(other).holds(SITE);
    }

    /**
     * Returns whether the machine holds the database address and its own Tomcat can use the
     * database.
     */
    boolean hasDatabase(String machine) throws IOException {
        return machine(machine).holds(DATABASE)
                && LocalHttp.fetch(machine(machine), FIRST_TOMCAT, "/health").isPresent();
    }

    /** Returns whether the machine's first Tomcat has been restarted and responds. */
    boolean hasNewTomcat(String machine, String before) throws IOException {
        return !process(machine, "app1").equals(before)
                && LocalHttp.fetch(machine(machine), FIRST_TOMCAT, "/alive").isPresent();
    }

    /** Returns whether the active load balancer sees every Tomcat as up. */
    boolean isHealthy() throws IOException {
        for (String balancer : new String[] {"haproxy1", "haproxy2"}) {
            if (machine(balancer).holds(SITE)) {
                return TomcatServers.up(machine(balancer)).size() == TomcatServers.ALL;
            }
        }
        return false;
    }
}
