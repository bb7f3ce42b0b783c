package io.aplomb.platform.compile;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Alerts;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.LogServer;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pcs commands for a platform's address, applications and alerts. */
record Resources(Platform platform, LocalFiles files) {
    /** The resource of the entry address. */
    static final String ADDRESS = "entry-address";

    /** The resource of its IPv6 address. */
    static final String IPV6_ADDRESS = "entry-ipv6";

    /** The constraint that {@code aplomb volume create} makes for the mounts. */
    static final String MOUNTS = "location-" + SharedFiles.VOLUME + "-clone";

    /** After this time a failure is forgotten, so an instance whose start failed is tried again. */
    private static final String RETRY = "failure-timeout=15s";

    /** Half of this time is for a run in progress to end by itself. */
    private static final int JOB_STOP_S = 60;

    /** With this pause, a move still ends before clients repeat their first attempt to connect. */
    private static final int DRAIN_MS = 500;

    /** The time for a provider to route its address to another machine. */
    private static final int MOVE_S = 60;

    /** Returns the entry address, unless the entry is external. */
    Optional<Script> address() {
        Entry entry = platform.entry();
        if (entry.external()) {
            return Optional.empty();
        }
        List<String> create = createAddress(ADDRESS, entry.address(), entry.prefixBits());
        List<List<String>> commands = new ArrayList<>(List.of(create, only(ADDRESS, entry.on())));
        if (entry.balanced()) {
            commands.add(withBalancer());
        }
        return Optional.of(new Script(ADDRESS, commands));
    }

    /** Returns the IPv6 address. It follows the other one, which its own failures do not move. */
    Optional<Script> ipv6Address() {
        Entry entry = platform.entry();
        if (entry.ipv6Address().isEmpty()) {
            return Optional.empty();
        }
        List<String> create =
                createAddress(
                        IPV6_ADDRESS,
                        entry.ipv6Address().get(),
                        entry.ipv6().orElseThrow().prefixBits());

        List<String> colocation =
                Script.split(
                        "constraint colocation add %s with %s INFINITY influence=false id=%s"
                                .formatted(
                                        IPV6_ADDRESS,
                                        ADDRESS,
                                        Definition.constraint(IPV6_ADDRESS, "with-address")));
        return Optional.of(
                new Script(
                        IPV6_ADDRESS, List.of(create, only(IPV6_ADDRESS, entry.on()), colocation)));
    }

    private List<String> createAddress(String id, IpAddress address, int prefixBits) {
        Entry entry = platform.entry();
        List<String> create = new ArrayList<>(List.of("resource", "create", id));
        create.addAll(List.of("aplomb:IPaddr2", "ip=" + address));
        if (prefixBits > 0) {
            create.add("cidr_netmask=" + prefixBits);
        }
        if (address.v6()) {
            // The machine's own packets must not come from an address that moves.
            create.add("preferred_lft=0");
        }
        String start = "";
        if (entry.move().isPresent()) {
            String command =
                    entry.moveScript()
                            .map(path -> entry.moveWith(files.artifact(Account.ROOT, path).path()))
                            .orElse(entry.move().get());
            // A provider's address belongs to none of the machine's networks.
            create.addAll(List.of("nic=lo", "arp_count=0", "move_command=" + command));
            start = " start interval=0s timeout=%ds".formatted(MOVE_S);
        }
        create.add("drain_ms=" + DRAIN_MS);
        if (entry.move().isEmpty()) {
            // A router that has missed the announcements of a move keeps the old entry for hours.
            create.add("arp_count_refresh=1");
        }
        create.addAll(
                Script.split(
                        "op monitor interval=5s%s meta resource-stickiness=100 %s"
                                .formatted(start, RETRY)));
        return create;
    }

    /**
     * Returns the constraint that prefers the machines whose balancer serves. Its score outweighs
     * the stickiness. It does not ban the others, because the address must precede a balancer that
     * orders a certificate.
     */
    private static List<String> withBalancer() {
        return Script.split(
                "constraint location %s rule constraint-id=%s score=1000 defined %s"
                        .formatted(
                                ADDRESS,
                                Definition.constraint(ADDRESS, "with-balancer"),
                                ProxyStatus.NODE_ATTRIBUTE));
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

    /** Returns the constraint that keeps the entry address off some machines. */
    static Script addressBan(List<String> machines) {
        String id = Definition.constraint(ADDRESS, "ban");
        String rule =
                machines.stream()
                        .map(machine -> "#uname eq " + machine)
                        .collect(Collectors.joining(" or "));
        return new Script(
                id,
                List.of(
                        Script.split(
                                "constraint location %s rule constraint-id=%s score=-INFINITY %s"
                                        .formatted(ADDRESS, id, rule))));
    }

    static List<String> only(String id, List<String> machines) {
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
            case Program.Tomcat _, Program.WithCommands _ ->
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
            if (application.single()) {
                scripts.add(single(application));
            }
            for (String machine : application.on()) {
                if (!application.single()) {
                    application
                            .ports()
                            .forEach(port -> scripts.add(fixed(application, machine, port)));
                }
                application
                        .deployment()
                        .staticFiles()
                        .ifPresent(served -> scripts.add(fileServer(application, machine, served)));
            }
        }
        return scripts;
    }

    private Script fixed(Application application, String machine, int port) {
        String id = id(application, machine, port);
        List<String> create =
                create(id, application, List.of(machine), platform.address(machine), port);
        create.add(Instance.MACHINE + "=" + machine);
        return placed(id, create, List.of(machine));
    }

    /**
     * The name has no port, so that an instance on another port starts only after the old one
     * stops.
     */
    private Script single(Application application) {
        String id = Instance.singleId(application.name());
        List<String> create =
                create(
                        id,
                        application,
                        application.on(),
                        IpAddress.LOOPBACK_V4,
                        application.port());
        create.addAll(List.of("resource-stickiness=100", "migration-threshold=3"));
        return placed(id, create, application.on());
    }

    private Script fileServer(
            Application application, String machine, Deployment.StaticFiles served) {
        String id = "%s.static-%s-%d".formatted(application.name(), machine, served.port());
        String endpoint = BalancerText.endpoint(platform.address(machine), served.port());
        Map<String, String> parameters =
                call(application, List.of(machine), true).fileServer(served, endpoint);
        List<String> create =
                server(
                        id,
                        application,
                        AgentCall.arguments("aplomb:Process", parameters),
                        endpoint + FileServerText.HEALTH);
        create.add(Instance.MACHINE + "=" + machine);
        return placed(id, create, List.of(machine));
    }

    /**
     * Returns the workers and the jobs. No application has a dot in its name, so the ids are
     * unique.
     */
    List<Script> background() {
        List<Script> scripts = new ArrayList<>();
        for (Application application : platform.applications()) {
            for (Deployment.Worker worker : application.deployment().workers()) {
                if (worker.single()) {
                    scripts.add(worker(application, worker, "", application.on()));
                    continue;
                }
                for (String machine : application.on()) {
                    for (int number = 1; number <= worker.count(); number++) {
                        String suffix = "." + machine + (number == 1 ? "" : "." + number);
                        scripts.add(worker(application, worker, suffix, List.of(machine)));
                    }
                }
            }
            application.deployment().jobs().forEach(job -> scripts.add(job(application, job)));
        }
        return scripts;
    }

    private Script worker(
            Application application,
            Deployment.Worker worker,
            String suffix,
            List<String> machines) {
        List<String> agent =
                new ArrayList<>(
                        AgentCall.arguments(
                                "aplomb:Process",
                                call(application, machines, !worker.single()).worker(worker)));
        if (worker.health().isPresent()) {
            agent.addAll(
                    Script.split(
                            "op start interval=0s timeout=%ds"
                                    .formatted(application.startTimeoutS())));
        }
        return background(
                application,
                "worker-" + worker.name() + suffix,
                agent,
                machines,
                stopS(worker.stopTimeoutS()));
    }

    /** Returns the timeout of a stop. The agent kills a program after three quarters of it. */
    private static int stopS(int graceS) {
        return Math.ceilDiv(graceS * 4, 3);
    }

    private Script job(Application application, Deployment.Job job) {
        String source = "job-" + job.name();
        Map<String, String> parameters =
                call(application, application.on(), false).shell(source, job.command());
        parameters.put("schedule", job.schedule());
        parameters.put("time_zone", job.timeZone());
        parameters.put("time_limit", Integer.toString(job.timeoutS()));
        return background(
                application,
                source,
                AgentCall.arguments("aplomb:Job", parameters),
                application.on(),
                JOB_STOP_S);
    }

    private Script background(
            Application application,
            String name,
            List<String> agent,
            List<String> machines,
            int stopS) {
        String id = application.name() + "." + name;
        List<String> create = new ArrayList<>(List.of("resource", "create", id));
        create.addAll(agent);
        create.addAll(
                Script.split(
                        "op monitor interval=30s timeout=20s stop interval=0s timeout=%ds meta resource-stickiness=100 migration-threshold=3 %s %s=%s"
                                .formatted(
                                        stopS, RETRY, Instance.APPLICATION, application.name())));
        return placed(id, create, machines);
    }

    private AgentCall call(Application application, List<String> machines, boolean fixed) {
        return new AgentCall(platform, files, application, machines, application.port(), fixed);
    }

    private Script placed(String id, List<String> create, List<String> machines) {
        List<List<String>> commands = new ArrayList<>(List.of(create, only(id, machines)));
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
        Application.HealthCheck health = application.routing().health();
        List<String> command =
                server(
                        id,
                        application,
                        new AgentCall(
                                        platform,
                                        files,
                                        application,
                                        machines,
                                        port,
                                        platform.entry().balanced() && !application.single())
                                .arguments(id),
                        BalancerText.endpoint(address, port) + health.path());
        application
                .routing()
                .policy()
                .timeoutS()
                .filter(timeoutS -> timeoutS > BalancerText.DEFAULT_TIMEOUT_S)
                .ifPresent(timeoutS -> command.add(Instance.TIMEOUT + "=" + timeoutS));
        health.port().ifPresent(other -> command.add(Instance.HEALTH_PORT + "=" + other));
        platform.entry().tls().ifPresent(_ -> command.add(Instance.SCHEME + "=https"));
        return command;
    }

    private static List<String> server(
            String id, Application application, List<String> agent, String health) {
        List<String> command = new ArrayList<>(List.of("resource", "create", id));
        command.addAll(agent);
        command.addAll(
                Script.split(
                        "op monitor interval=5s timeout=20s start interval=0s timeout=%ds stop interval=0s timeout=%ds meta %s"
                                .formatted(
                                        application.startTimeoutS(),
                                        stopS(application.stopTimeoutS()),
                                        RETRY)));
        command.add(Instance.APPLICATION + "=" + application.name());
        application.database().ifPresent(name -> command.add(Instance.DATABASE + "=" + name));
        application.routing().host().ifPresent(name -> command.add(Instance.HOST + "=" + name));
        command.add(Instance.START_TIMEOUT + "=" + application.startTimeoutS());
        command.add(Instance.HEALTH + "=http://" + health);
        return command;
    }

    List<Script> alerts() {
        Alerts alerts = platform.alerts();
        List<String> options = alerts.relay().options();
        String relay = options.isEmpty() ? "" : " options " + String.join(" ", options);
        return Stream.of(
                        alert(Definition.PREFIX + "mail", "mail", relay, alerts.mail()),
                        alert(Definition.PREFIX + "webhook", "webhook", "", alerts.webhooks()),
                        alert(
                                Alerts.HEARTBEAT_ID,
                                "webhook",
                                " meta enabled=false",
                                alerts.heartbeat().stream().toList()),
                        platform.logServer().map(Resources::logServer))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Script logServer(LogServer server) {
        String command =
                "alert create id=%s path=/bin/true options %s meta enabled=false"
                        .formatted(LogServer.ID, server.options());
        return new Script(LogServer.ID, List.of(Script.split(command)));
    }

    private static Optional<Script> alert(
            String id, String transport, String options, List<String> recipients) {
        List<List<String>> commands = new ArrayList<>();
        commands.add(
                Script.split(
                        "alert create id=%s path=aplomb:%s%s".formatted(id, transport, options)));
        recipients.forEach(
                each -> commands.add(List.of("alert", "recipient", "add", id, "value=" + each)));
        return Optional.of(new Script(id, commands)).filter(_ -> !recipients.isEmpty());
    }
}
