package io.aplomb.platform.compile;

import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.model.Alerts;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pcs commands for a platform's address, applications and alerts. */
record Resources(Platform platform, LocalFiles files) {
    /** The resource of the entry address. */
    static final String ADDRESS = "entry-address";

    /** The constraint that {@code aplomb volume create} makes for the mounts. */
    static final String MOUNTS = "location-" + SharedFiles.VOLUME + "-clone";

    /** After this time a failure is forgotten, so an instance whose start failed is tried again. */
    private static final String RETRY = "failure-timeout=15s";

    /** The time that an instance gets to end its work, after which it is killed. */
    private static final String STOP = "stop interval=0s timeout=60s";

    /** With this pause, a move still ends before clients repeat their first attempt to connect. */
    private static final int DRAIN_MS = 500;

    Script address() {
        Entry entry = platform.entry();
        String prefix = entry.prefixBits() == 0 ? "" : " cidr_netmask=" + entry.prefixBits();
        String create =
                "resource create %s aplomb:IPaddr2 ip=%s%s drain_ms=%d op monitor interval=5s meta resource-stickiness=100 %s"
                        .formatted(ADDRESS, entry.address(), prefix, DRAIN_MS, RETRY);
        return new Script(ADDRESS, List.of(Script.split(create), only(ADDRESS, entry.on())));
    }

    /** Returns the constraint that limits the volume's mounts to some machines. */
    static Script mounts(List<String> machines) {
        return new Script(
                MOUNTS,
                List.of(
                        Script.split(
                                "constraint location %s-clone rule %s"
                                        .formatted(SharedFiles.VOLUME, onlyRule(machines)))));
    }

    private static List<String> only(String id, List<String> machines) {
        return Script.split(
                "constraint location %s rule constraint-id=%s %s"
                        .formatted(id, Definition.constraint(id, "location"), onlyRule(machines)));
    }

    private static String onlyRule(List<String> machines) {
        return machines.stream()
                .map(machine -> "#uname ne " + machine)
                .collect(
                        Collectors.joining(
                                " and ", "resource-discovery=never score=-INFINITY ", ""));
    }

    /**
     * Returns the name of an instance's resource. Where Aplomb chooses the port, the name has it,
     * so that an instance on another port starts before the old one stops.
     */
    static String id(Application application, String machine, int port) {
        return switch (application.program()) {
            case Program.Tomcat _, Program.Command _ ->
                    "%s-%s-%d".formatted(application.name(), machine, port);
            case Program.Service _, Program.Agent _ -> application.name() + "-" + machine;
        };
    }

    List<Script> instances() {
        List<Script> scripts = new ArrayList<>();
        for (Application application : platform.applications()) {
            if (!platform.entry().balanced()) {
                scripts.add(floating(application));
                continue;
            }
            for (String machine : application.on()) {
                application.ports().forEach(port -> scripts.add(fixed(application, machine, port)));
            }
        }
        return scripts;
    }

    private Script fixed(Application application, String machine, int port) {
        String id = id(application, machine, port);
        List<String> create =
                create(id, application, List.of(machine), platform.address(machine), port);
        create.add(Instance.MACHINE + "=" + machine);
        List<List<String>> commands = new ArrayList<>(List.of(create, only(id, List.of(machine))));
        commands.addAll(afterFiles(id));
        return new Script(id, commands);
    }

    private Script floating(Application application) {
        String id = application.name() + "-server";
        List<String> create =
                create(
                        id,
                        application,
                        application.on(),
                        platform.entry().address(),
                        application.port());
        create.add("migration-threshold=2");
        List<List<String>> commands = new ArrayList<>(List.of(create, only(id, application.on())));
        commands.addAll(dependency(id, ADDRESS, "address"));
        commands.addAll(afterFiles(id));
        return new Script(id, commands);
    }

    private List<List<String>> afterFiles(String id) {
        return platform.files().filter(SharedFiles::isVolume).isPresent()
                ? dependency(id, SharedFiles.VOLUME + "-clone", "files")
                : List.of();
    }

    /**
     * Returns the constraints that make an instance depend on another resource. A mandatory order
     * after a clone would restart the instance whenever the clone restarts on another machine. The
     * colocation alone keeps it off a machine without the mount.
     */
    private static List<List<String>> dependency(String id, String first, String label) {
        String kind = first.equals(ADDRESS) ? "Mandatory" : "Optional";
        return List.of(
                Script.split(
                        "constraint order %s then %s kind=%s id=%s"
                                .formatted(
                                        first,
                                        id,
                                        kind,
                                        Definition.constraint(id, "after-" + label))),
                Script.split(
                        "constraint colocation add %s with %s INFINITY id=%s"
                                .formatted(id, first, Definition.constraint(id, "with-" + label))));
    }

    /** Returns a command that ends with its meta attributes. */
    private List<String> create(
            String id,
            Application application,
            List<String> machines,
            IpAddress address,
            int port) {
        List<String> command = new ArrayList<>(List.of("resource", "create", id));
        command.addAll(new AgentCall(platform, files, application, machines, port).arguments(id));
        command.addAll(
                Script.split(
                        "op monitor interval=5s timeout=20s start interval=0s timeout=%ds %s meta %s"
                                .formatted(application.startTimeoutS(), STOP, RETRY)));
        command.add(Instance.APPLICATION + "=" + application.name());
        application.database().ifPresent(name -> command.add(Instance.DATABASE + "=" + name));
        command.add(Instance.START_TIMEOUT + "=" + application.startTimeoutS());
        command.add(
                Instance.HEALTH
                        + "=http://"
                        + BalancerText.endpoint(address, port)
                        + application.routing().health());
        return command;
    }

    List<Script> alerts() {
        Alerts alerts = platform.alerts();
        String server = alerts.mailServer().map(name -> " options server=" + name).orElse("");
        return Stream.of(
                        alert("mail", server, alerts.mail()),
                        alert("webhook", "", alerts.webhooks()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Script> alert(
            String transport, String options, List<String> recipients) {
        String id = Definition.PREFIX + transport;
        List<List<String>> commands = new ArrayList<>();
        commands.add(
                Script.split(
                        "alert create id=%s path=aplomb:%s%s".formatted(id, transport, options)));
        recipients.forEach(
                each -> commands.add(List.of("alert", "recipient", "add", id, "value=" + each)));
        return Optional.of(new Script(id, commands)).filter(_ -> !recipients.isEmpty());
    }
}
