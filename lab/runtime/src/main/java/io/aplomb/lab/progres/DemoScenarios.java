package io.aplomb.lab.progres;

import java.util.List;

/** The scenarios of the demo, in order. */
final class DemoScenarios {

    static final List<DemoScenario> ALL =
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
                            "A balancer dies: kill -9 of the proxy on haproxy1",
                            "haproxy2 has the address of the site and serves",
                            stage -> {
                                stage.killService("haproxy1", "proxy");
                                return () -> stage.isBalancer("haproxy2");
                            }),
                    new DemoScenario(
                            "It is started again",
                            "haproxy1, which has the higher priority, has the address back",
                            stage -> {
                                stage.startService("haproxy1", "proxy");
                                return () -> stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    new DemoScenario(
                            "The database dies: kill -9 of PostgreSQL",
                            "the cluster has started it again, with all committed data",
                            stage -> {
                                String before = stage.process("tomcat1", "postgresql");
                                stage.kill("tomcat1", "postgresql");
                                return () ->
                                        !stage.process("tomcat1", "postgresql").equals(before)
                                                && stage.hasDatabase("tomcat1");
                            }),
                    new DemoScenario(
                            "A cable is pulled: haproxy1 runs but is unreachable",
                            "haproxy2 has the address and serves",
                            stage -> {
                                stage.lab().isolate(stage.machine("haproxy1"));
                                return () -> stage.isBalancer("haproxy2");
                            }),
                    new DemoScenario(
                            "The cable is put in again",
                            "haproxy1 has the address back, alone",
                            stage -> {
                                stage.lab().heal();
                                return () -> stage.isOnlyBalancer("haproxy1", "haproxy2");
                            }),
                    new DemoScenario(
                            "A machine loses its power: tomcat1, with two Tomcats and the database",
                            "the cluster has the database on tomcat2, on the same data",
                            stage -> {
                                stage.machine("tomcat1").powerOff();
                                return () -> stage.hasDatabase("tomcat2");
                            }),
                    new DemoScenario(
                            "Its power is back",
                            "it has joined the cluster, and all four Tomcats serve",
                            stage -> {
                                stage.machine("tomcat1").boot();
                                return stage::isHealthy;
                            }));

    private DemoScenarios() {}
}
