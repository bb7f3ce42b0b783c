package io.aplomb.lab.progres;

import io.aplomb.lab.Lab;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabService;
import io.aplomb.lab.machine.Signal;
import java.io.IOException;

/** The platform's machines, what may be done to them, and how they stand. */
record Stage(Lab lab) {

    private static final String SITE = "192.168.112.180";
    private static final String DATABASE = "192.168.112.175";

    private static final int FIRST_TOMCAT = 8081;

    /** Where an agent of a program notes its process: the number, and when it began. */
    private static final String PROCESS = "/run/aplomb-process/%s.pid";

    LabMachine machine(String name) {
        return lab.machine(name);
    }

    /** Kills what a resource of the cluster runs on a machine. */
    void kill(String machine, String resource) throws IOException {
        String _ =
                machine(machine)
                        .must(
                                "sh",
                                "-c",
                                "kill -9 $(head -n 1 %s)".formatted(PROCESS.formatted(resource)));
    }

    /** Which process a resource is now; changes with each start. */
    String process(String machine, String resource) throws IOException {
        return machine(machine).run("cat", PROCESS.formatted(resource)).output();
    }

    /** Kills what a machine runs by itself. */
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

    /** Whether students reach that balancer, which can serve them. */
    boolean isBalancer(String machine) throws IOException {
        return machine(machine).holds(SITE) && !Servers.up(machine(machine)).isEmpty();
    }

    /** Whether a machine has the address of the site, and no other one has. */
    boolean isOnlyBalancer(String machine, String other) throws IOException {
        return isBalancer(machine) && !machine(other).holds(SITE);
    }

    /** Whether a machine has the database, and its own Tomcat gets answers of it. */
    boolean hasDatabase(String machine) throws IOException {
        return machine(machine).holds(DATABASE)
                && Page.of(machine(machine), FIRST_TOMCAT, "/health").isPresent();
    }

    /** Whether another process than before is a machine's first Tomcat, and answers. */
    boolean hasNewTomcat(String machine, String before) throws IOException {
        return !process(machine, "app1").equals(before)
                && Page.of(machine(machine), FIRST_TOMCAT, "/alive").isPresent();
    }

    /** Whether every Tomcat serves, by the word of the balancer that students reach. */
    boolean isWhole() throws IOException {
        for (String balancer : new String[] {"haproxy1", "haproxy2"}) {
            if (machine(balancer).holds(SITE)) {
                return Servers.up(machine(balancer)).size() == Servers.ALL;
            }
        }
        return false;
    }
}
