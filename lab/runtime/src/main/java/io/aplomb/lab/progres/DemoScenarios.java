package io.aplomb.lab.progres;

import io.aplomb.lab.Lab;
import java.util.List;
import java.util.stream.Stream;

/** The scenarios of the demo, in order. */
final class DemoScenarios {

    private static final DemoScenario BALANCER_DIES =
            new DemoScenario(
                    "A balancer dies: kill -9 of the proxy on haproxy1",
                    "haproxy2 has the address of the site and serves",
                    stage -> {
                        stage.killService("haproxy1", "proxy");
                        return () -> stage.isBalancer("haproxy2");
                    });

    private static final DemoScenario BALANCER_RESTARTS =
            DemoScenario.repair(
                    "It is started again",
                    "haproxy1, which has the higher priority, has the address back",
                    stage -> {
                        stage.startService("haproxy1", "proxy");
                        return () -> stage.isOnlyBalancer("haproxy1", "haproxy2");
                    });

    private static final List<DemoScenario> WITH_NETWORKS =
            List.of(
                    new DemoScenario(
                            "An application server dies: kill -9 of a Tomcat on tomcat2",
                            "the cluster has started it again, and the balancer sends it students",
                            stage -> {
                                String before = stage.process("tomcat2", "app1");
                                stage.kill("tomcat2", "app1");
                                return () ->
                                        stage.hasNewTomcat("tomcat2", before) && stage.isHealthy();
                            }),
                    new DemoScenario(
                            "A balancer dies: kill -9 of its process on haproxy1",
                            "the daemon has started it again, and haproxy1 serves",
                            stage -> {
                                String before = stage.balancerProcess("haproxy1");
                                stage.killBalancer("haproxy1");
                                return () ->
                                        !stage.balancerProcess("haproxy1").equals(before)
                                                && stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    new DemoScenario(
                            "The daemon dies: kill -9 on haproxy1",
                            "a new daemon has adopted the balancer and the address",
                            stage -> {
                                String before = stage.balancerProcess("haproxy1");
                                stage.killService("haproxy1", "aplomb");
                                stage.startService("haproxy1", "aplomb");
                                return () ->
                                        stage.isSupervised("haproxy1")
                                                && stage.balancerProcess("haproxy1").equals(before)
                                                && stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    new DemoScenario(
                            "The database dies: kill -9 of the PostgreSQL primary on tomcat1",
                            "the replica on tomcat2 is the primary, with all committed data",
                            stage -> {
                                stage.killDatabase("tomcat1");
                                return () -> stage.hasDatabase("tomcat2");
                            }),
                    new DemoScenario(
                            "A cable is pulled: haproxy1 runs but is unreachable",
                            "haproxy2 has the address and serves",
                            stage -> {
                                stage.lab().isolate(stage.machine("haproxy1"));
                                return () -> stage.isBalancer("haproxy2");
                            }),
                    DemoScenario.repair(
                            "The cable is put in again",
                            "haproxy1 has the address back, alone",
                            stage -> {
                                stage.lab().heal();
                                return () -> stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    DemoScenario.repair(
                            "The former primary rejoins by itself",
                            "tomcat1 is a replica that has every committed write",
                            stage -> stage::isReplicated),
                    new DemoScenario(
                            "A machine loses its power: tomcat2, with two Tomcats and the primary",
                            "the replica on tomcat1 is the primary, with all committed data",
                            stage -> {
                                stage.machine("tomcat2").powerOff();
                                return () -> stage.hasDatabase("tomcat1");
                            }),
                    DemoScenario.repair(
                            "Its power is back",
                            "it has a replica of the database, and all four Tomcats serve",
                            stage -> {
                                stage.machine("tomcat2").boot();
                                return () -> stage.isHealthy() && stage.isReplicated();
                            }));

    /** See {@link ProgresDemo#LEFT_OUT_ON_LOOPBACK} for the differences. */
    private static final List<DemoScenario> ON_LOOPBACK =
            List.of(
                    new DemoScenario(
                            "An application server dies: kill -9 of a Tomcat on tomcat2",
                            "the balancer sends students to the other three",
                            stage -> {
                                stage.killService("tomcat2", "app1");
                                return () ->
                                        stage.usesOnly(
                                                "tomcat1-app1", "tomcat1-app2", "tomcat2-app2");
                            }),
                    DemoScenario.repair(
                            "The demo starts the Tomcat again",
                            "all four Tomcats serve",
                            stage -> {
                                stage.startService("tomcat2", "app1");
                                return stage::isHealthy;
                            }),
                    BALANCER_DIES,
                    BALANCER_RESTARTS,
                    new DemoScenario(
                            "The database dies: kill -9 of PostgreSQL",
                            "the demo has started it again, with all committed data",
                            stage -> {
                                stage.killService("tomcat1", "database");
                                return () -> {
                                    // PostgreSQL refuses to start until its old backends have
                                    // exited.
                                    stage.startService("tomcat1", "database");
                                    return stage.hasDatabase("tomcat1") && stage.isHealthy();
                                };
                            }),
                    new DemoScenario(
                            "A balancer hangs: haproxy1 is suspended and accepts no connections",
                            "haproxy2 has the address and serves",
                            stage -> {
                                stage.lab().isolate(stage.machine("haproxy1"));
                                return () -> stage.isBalancer("haproxy2");
                            }),
                    DemoScenario.repair(
                            "It is resumed",
                            "haproxy1 has the address back",
                            stage -> {
                                stage.lab().heal();
                                return () -> stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    new DemoScenario(
                            "A machine loses its power: tomcat2, with two Tomcats",
                            "the balancer sends students to the two Tomcats on tomcat1",
                            stage -> {
                                stage.machine("tomcat2").powerOff();
                                return () -> stage.usesOnly("tomcat1-app1", "tomcat1-app2");
                            }),
                    DemoScenario.repair(
                            "Its power is back",
                            "all four Tomcats serve",
                            stage -> {
                                stage.machine("tomcat2").boot();
                                return stage::isHealthy;
                            }));

    private DemoScenarios() {}

    /** Returns the scenarios that are possible in the lab. */
    static List<DemoScenario> of(Lab lab) {
        return Stream.of(lab.hasNetworks() ? WITH_NETWORKS : ON_LOOPBACK, CacheScenarios.ALL)
                .flatMap(List::stream)
                .toList();
    }
}
