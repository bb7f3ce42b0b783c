package io.aplomb.lab.demo;

import java.util.List;
import java.util.stream.Stream;

/** The scenarios of the demo on loopback addresses, in order. */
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

    private static final List<DemoScenario> FAILURES =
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

    static final List<DemoScenario> ALL =
            Stream.concat(FAILURES.stream(), CacheScenarios.ALL.stream()).toList();

    private DemoScenarios() {}
}
