package io.aplomb.lab.demo;

import io.aplomb.lab.machine.LabMachine;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** The scenarios in which the balancers' caches serve the home page while every Tomcat is down. */
final class CacheScenarios {
    private static final List<String> BALANCERS = List.of("haproxy1", "haproxy2");
    private static final int HTTP_PORT = 80;

    /** A request can fail on a busy host. */
    private static final int MAX_VISITS = 20;

    static final List<DemoScenario> ALL =
            List.of(
                    new DemoScenario(
                            "Every application server is stopped: all four Tomcats",
                            "no Tomcat is up, and both balancers serve the home page from their caches",
                            true,
                            stage -> {
                                for (String balancer : BALANCERS) {
                                    visit(stage.machine(balancer));
                                }
                                runTomcats(stage, false);
                                return () ->
                                        BALANCERS.stream()
                                                .map(stage::machine)
                                                .allMatch(CacheScenarios::servesWithoutTomcat);
                            }),
                    DemoScenario.repair(
                            "They are started again",
                            "all four Tomcats serve, and the waiting students can register",
                            stage -> {
                                runTomcats(stage, true);
                                return stage::isHealthy;
                            }));

    private CacheScenarios() {}

    /** Requests the home page, so that the standby balancer has it too. */
    private static void visit(LabMachine balancer) throws IOException {
        if (IntStream.range(0, MAX_VISITS).noneMatch(_ -> servesHomePage(balancer))) {
            throw new IOException(balancer.name() + " does not serve the home page");
        }
    }

    private static boolean servesWithoutTomcat(LabMachine balancer) {
        return TomcatServers.up(balancer).isEmpty() && servesHomePage(balancer);
    }

    private static boolean servesHomePage(LabMachine balancer) {
        return LocalHttp.fetch(
                        balancer, HTTP_PORT, "/", "HTTP/1.1\r\nHost: progres\r\nConnection: close")
                .filter(page -> page.contains("/register/master"))
                .isPresent();
    }

    private static void runTomcats(ProgresLab stage, boolean run) throws IOException {
        for (String machine : List.of("tomcat1", "tomcat2")) {
            for (String tomcat : List.of("app1", "app2")) {
                if (run) {
                    stage.startService(machine, tomcat);
                } else {
                    stage.killService(machine, tomcat);
                }
            }
        }
    }
}
