package io.aplomb.lab.demo;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Fault injection and status checks for the machines of the PROGRES lab. */
record ProgresLab(Lab lab) {

    // Host names from the topology; their addresses differ in a loopback lab.
    private static final String SITE = "progres";
    private static final String DATABASE = "database";

    private static final int FIRST_TOMCAT = 8081;

    LabMachine machine(String name) {
        return lab.machine(name);
    }

    /** Kills one of the services that a machine starts at boot, and waits until it has exited. */
    void killService(String machine, String name) throws IOException {
        LabService service = service(machine, name);
        if (service.process().isPresent()) {
            service.process().get().kill();
        }
    }

    /** Starts a service unless it is running. */
    void startService(String machine, String name) throws IOException {
        LabService service = service(machine, name);
        if (!service.isAlive()) {
            service.start();
        }
    }

    private LabService service(String machine, String name) {
        return machine(machine).services().named(name);
    }

    /** Returns whether the load balancer holds the site's address and has a server that is up. */
    boolean isBalancer(String machine) throws IOException {
        return holders(SITE).contains(machine) && !TomcatServers.up(machine(machine)).isEmpty();
    }

    /**
     * Returns whether the first machine serves the site and the other does not hold its address.
     */
    boolean isOnlyBalancer(String machine, String other) throws IOException {
        return isBalancer(machine) && !holders(SITE).contains(other);
    }

    /**
     * Returns whether the machine holds the database address and its own Tomcat can use the
     * database.
     */
    boolean hasDatabase(String machine) throws IOException {
        return holders(DATABASE).contains(machine)
                && LocalHttp.fetch(machine(machine), FIRST_TOMCAT, "/health").isPresent();
    }

    /** Returns whether the active load balancer sees every Tomcat as up. */
    boolean isHealthy() throws IOException {
        return tomcatsInUse().size() == TomcatServers.ALL;
    }

    /** Returns whether the active load balancer sees exactly these Tomcats as up. */
    boolean usesOnly(String... tomcats) throws IOException {
        return tomcatsInUse().equals(Set.of(tomcats));
    }

    private Set<String> tomcatsInUse() throws IOException {
        List<String> balancers = holders(SITE);
        return balancers.isEmpty() ? Set.of() : TomcatServers.up(machine(balancers.getFirst()));
    }

    /** Returns the machines that hold the address of a host name. */
    private List<String> holders(String host) throws IOException {
        return lab.holders(Objects.requireNonNull(lab.topology().hosts().get(host), host));
    }
}
