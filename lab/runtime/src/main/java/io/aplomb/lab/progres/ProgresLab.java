package io.aplomb.lab.progres;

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

    /** The file in which the process agent records a resource's PID and start time. */
    private static final String PROCESS = "/run/aplomb-process/%s.pid";

    private static final String DATABASE_PROCESS = "/srv/database/data/postmaster.pid";

    /** The port on which a database node reports its role and its metrics. */
    private static final int ROLE_PORT = 8008;

    private static final String PROTECTED = "aplomb_database_protected{database=\"database\"} 1";

    /** Prints the PID of the process named {@code haproxy}. A lab does not require pgrep. */
    private static final String FIND_BALANCER = "grep -lsx haproxy /proc/[0-9]*/comm | cut -d/ -f3";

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

    /** Kills the main process of a machine's database server. */
    void killDatabase(String machine) throws IOException {
        String _ =
                machine(machine)
                        .runChecked(
                                "sh", "-c", "kill -9 $(head -n 1 %s)".formatted(DATABASE_PROCESS));
    }

    /** Returns whether tomcat1's daemon reports that the database could fail over. */
    boolean isReplicated() {
        return LocalHttp.fetch(machine("tomcat1"), ROLE_PORT, "/metrics")
                .filter(page -> page.contains(PROTECTED))
                .isPresent();
    }

    /** Returns an identifier of a resource's current process, which changes with each start. */
    String process(String machine, String resource) throws IOException {
        return machine(machine).run("cat", PROCESS.formatted(resource)).output();
    }

    /** Returns the PID of the machine's balancer, or an empty string. */
    String balancerProcess(String machine) throws IOException {
        return machine(machine).run("sh", "-c", FIND_BALANCER).output().strip();
    }

    /** Kills the machine's balancer, and not the daemon that supervises it. */
    void killBalancer(String machine) throws IOException {
        String _ = machine(machine).runChecked("sh", "-c", "kill -9 " + balancerProcess(machine));
    }

    /** Returns whether the machine's daemon reports its balancer and its virtual IP as running. */
    boolean isSupervised(String machine) throws IOException {
        return machine(machine).run("aplomb", "status").output().contains("balancer, virtual-ip\n");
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

    /** Returns whether the machine's first Tomcat has been restarted and responds. */
    boolean hasNewTomcat(String machine, String before) throws IOException {
        return !process(machine, "app1").equals(before)
                && LocalHttp.fetch(machine(machine), FIRST_TOMCAT, "/alive").isPresent();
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
