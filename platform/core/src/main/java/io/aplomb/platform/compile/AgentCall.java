package io.aplomb.platform.compile;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.base.BundledText;
import io.aplomb.base.ShellQuoting;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Isolation;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import io.aplomb.platform.model.Valkey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agent and the parameters with which one instance of an application runs.
 *
 * @param machines those on which the instance can run
 * @param fixed whether it belongs to its only machine, and therefore gets that address
 */
record AgentCall(
        Platform platform,
        LocalFiles files,
        Application application,
        List<String> machines,
        int port,
        boolean fixed) {
    /** The console's default port, to which browsers send tokens. */
    private static final int CONSOLE_PORT = 8404;

    private static final String PORT_RULES = "port_rules";

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /**
     * With this value, the kernel kills an application before a process that has less than 90 % of
     * the memory.
     */
    private static final String OOM_SCORE_ADJ = "900";

    /** A line that is one program with its arguments, which can therefore replace the shell. */
    private static final Pattern SIMPLE_COMMAND =
            Pattern.compile(
                    "(?!exec |exit |\\. )[\\w./${}-]+( ([^|&;()#'\"]|'[^']*'|\"[^\"]*\")*+)?");

    /**
     * Runs a line until it fails, at most once a second. The shell has no handler, so a stop ends
     * it before the program.
     */
    private static final String REPEAT =
            "while :; do /bin/sleep 1 & {RUN} || exit; wait $!; {CHECK} done";

    /**
     * The start of a worker outside a container. Its processes inherit a variable and a lock. A
     * program that puts itself in the background may drop one of them, and must not be started
     * again and again.
     */
    private static final String MARKED = "APLOMB_WORKER=$$ /usr/bin/flock -F /proc/$$ ";

    private static final String REQUIRE_NONE_LEFT =
            BundledText.line(AgentCall.class, "require-none-left.sh");

    /** Creates the call for a command that can run on any machine of the application. */
    AgentCall(Platform platform, LocalFiles files, Application application) {
        this(platform, files, application, application.on(), application.port(), false);
    }

    /** Returns the agent's name, followed by its parameters as {@code NAME=VALUE}. */
    List<String> arguments(String id) {
        return switch (application.program()) {
            case Program.Tomcat it -> arguments("aplomb:Tomcat", tomcat(id, it));
            case Program.Command it -> arguments("aplomb:Process", process(it.line(), Map.of()));
            case Program.Php it -> arguments("aplomb:Process", php(it));
            case Program.Image it -> arguments("aplomb:Process", container(it));
            case Program.Service it -> List.of("service:" + it.unit());
            case Program.Agent it ->
                    arguments(
                            it.name(),
                            VariableReferences.expanded(it.parameters(), variables(it.files())));
        };
    }

    static List<String> arguments(String agent, Map<String, String> parameters) {
        return Stream.concat(
                        Stream.of(agent),
                        parameters.entrySet().stream()
                                .map(each -> each.getKey() + "=" + each.getValue()))
                .toList();
    }

    private Map<String, String> tomcat(String id, Program.Tomcat tomcat) {
        WritablePaths writable = application.deployment().writable();
        Map<String, String> own = new TreeMap<>(tomcat.environment());
        own.putAll(writable.variables());
        Map<String, String> parameters = launch(own, Optional.empty());
        parameters.put(
                "home",
                tomcat.hasLocalHome()
                        ? files.artifact(application, tomcat.home()).path()
                        : tomcat.home());
        // The default is in the state directory, which only root can enter.
        parameters.put("base", "/srv/aplomb/tomcat/" + id);
        parameters.put("war", releaseCopy(tomcat.war()).path());
        if (!writable.shared().isEmpty()) {
            parameters.put("allow_linking", "true");
        }
        parameters.put("port", Integer.toString(port));
        parameters.put("health", tomcat.alive());
        if (!application.routing().path().isEmpty()) {
            parameters.put("context", application.routing().path());
        }
        tomcat.javaHome().ifPresent(path -> parameters.put("java_home", path));
        // A generated entry replaces the forwarding headers, and the firewall admits no stranger.
        if (platform.entry().balanced()
                && platform.entry().haproxy().isEmpty()
                && NetworkPolicy.of(platform).firewall()) {
            parameters.put("java_opts", "-Daplomb.proxies=.*");
        }
        tomcat.javaOptions()
                .ifPresent(
                        options -> parameters.merge("java_opts", options, (a, b) -> a + " " + b));
        return parameters;
    }

    private Map<String, String> container(Program.Image image) {
        Map<String, String> parameters =
                process(
                        image.line()
                                .map(this::inContainer)
                                .orElseGet(() -> ContainerText.run(List.of())),
                        Map.of());
        parameters.computeIfPresent(
                PORT_RULES, (_, _) -> ContainerText.portRules(platform, application, true));
        return parameters;
    }

    private String inContainer(String line) {
        return isDockerCompatible()
                ? ContainerText.withArguments(line)
                : ContainerText.shell(replacingShell(line));
    }

    private boolean isDockerCompatible() {
        return application.program() instanceof Program.Image image && image.isDockerCompatible();
    }

    private Map<String, String> php(Program.Php php) {
        Map<String, String> parameters =
                process(PhpText.COMMAND, new PhpText(platform, application, php).variables());
        // The web server then finishes its requests.
        parameters.put("stop_signal", "QUIT");
        return parameters;
    }

    /**
     * Returns the parameters of {@code aplomb:Process} for a line that runs on the machine itself.
     *
     * @param defaults more variables, which those of the platform file replace
     */
    private Map<String, String> process(String line, Map<String, String> defaults) {
        Program.WithCommands program = command();
        Map<String, String> own = new TreeMap<>(defaults);
        own.putAll(program.environment());
        Optional<Artifact> release = program.files().map(this::releaseCopy);
        if (program instanceof Program.Image image) {
            Set<String> names = new TreeSet<>(own.keySet());
            if (image.isDockerCompatible()) {
                own.put(ContainerText.DOCKER, "yes");
            } else {
                names.addAll(variables(Optional.empty()).keySet());
            }
            own.put(ContainerText.VARIABLES, String.join(" ", names));
            release = Optional.of(unpacked(image));
        }
        own.putAll(application.deployment().writable().variables());
        Map<String, String> parameters = launch(own, program.files());
        parameters.put("command", line);
        if (isDockerCompatible()) {
            parameters.put(PORT_RULES, ContainerText.portRules(platform, application, false));
        }
        release.ifPresent(each -> parameters.put("directory", each.directory()));
        return parameters;
    }

    /**
     * Returns the parameters for another shell command of the application.
     *
     * @param source its name in the logs
     */
    Map<String, String> shell(String source, String line) {
        return logged(
                source,
                command() instanceof Program.Image ? inContainer(line) : replacingShell(line));
    }

    /** Returns the parameters of a worker, which is started again whenever it exits with 0. */
    Map<String, String> worker(Deployment.Worker worker) {
        String source = "worker-" + worker.name();
        Map<String, String> parameters = shell(source, worker.command());
        String run =
                "/bin/sh -c "
                        + ShellQuoting.quoted(Objects.requireNonNull(parameters.get("command")));
        // A container leaves nothing behind, but Podman does.
        boolean contained = command() instanceof Program.Image;
        parameters.put(
                "command",
                REPEAT.replace("{CHECK}", contained ? "" : REQUIRE_NONE_LEFT)
                        .replace("{RUN}", contained ? run : MARKED + run));
        worker.health()
                .ifPresent(check ->
                        parameters.put(
                                "health",
                                Objects.requireNonNull(shell(source, check).get("command"))));
        return parameters;
    }

    /**
     * Returns the parameters of a command that Aplomb needs for the application. It runs outside
     * any container, and has no limits.
     */
    private Map<String, String> supporting(String source, String line) {
        Map<String, String> parameters = logged(source, replacingShell(line));
        parameters.remove(PORT_RULES);
        parameters.keySet().removeAll(limits().keySet());
        return parameters;
    }

    private Map<String, String> logged(String source, String line) {
        Map<String, String> parameters = process(line, Map.of());
        parameters.put("log", LogFiles.of(application, source));
        return parameters;
    }

    /**
     * Without the shell, the program is the main process. The agent uses a shell for a line with a
     * semicolon.
     */
    private static String replacingShell(String line) {
        return SIMPLE_COMMAND.matcher(line).matches() ? "exec " + line + ";" : ":; " + line;
    }

    /** Returns the parameters of the file server, which gets none of the application's secrets. */
    Map<String, String> fileServer(Deployment.StaticFiles served, String endpoint) {
        Map<String, String> parameters = supporting("static", FileServerText.COMMAND);
        parameters.remove("directory");
        parameters.put(
                "environment",
                assignments(
                        VariableReferences.expanded(
                                FileServerText.variables(served, endpoint, platform, application),
                                variables(command().files()))));
        return parameters;
    }

    /** Returns the builds, in the order in which a machine runs them. */
    List<Build> builds() {
        if (application.program() instanceof Program.Image image) {
            return List.of(build(unpacked(image), supporting("build", unpacking(image))));
        }
        Deployment deployment = application.deployment();
        Builds builds = ownFiles().map(this::builds).filter(Builds::isNeeded).orElse(null);
        if (builds == null) {
            return List.of();
        }
        List<Build> all = new ArrayList<>();
        for (Deployment.Dependencies dependencies : deployment.dependencies().stream().toList()) {
            all.add(
                    build(
                            builds.dependencies().orElseThrow(),
                            builds.script(dependencies),
                            builds.variables(dependencies),
                            List.of()));
        }
        all.add(
                build(
                        builds.release(),
                        builds.buildScript(),
                        builds.buildVariables(),
                        deployment.writable().scratch()));
        return List.copyOf(all);
    }

    /** Returns the directories in which it writes, if it has files or an image. */
    Optional<OwnDirectories> directories() {
        Optional<Artifact> release =
                application.program() instanceof Program.Image image
                        ? Optional.of(unpacked(image))
                        : ownFiles().map(this::releaseCopy);
        return release.map(copy ->
                new OwnDirectories(
                        application.name(),
                        application.account().name(),
                        copy.directory(),
                        platform.files().map(all -> all.directory(application)).orElse(""),
                        application.deployment().writable(),
                        isDockerCompatible()));
    }

    /** Returns the local path of the files that a build would begin with. */
    private Optional<String> ownFiles() {
        return switch (application.program()) {
            case Program.Tomcat tomcat -> Optional.of(tomcat.war());
            case Program.WithCommands program -> program.files();
            case Program.Service _, Program.Agent _ -> Optional.empty();
        };
    }

    /** All instances share the results, whatever their ports are. */
    private Builds builds(String path) {
        Map<String, String> common =
                new AgentCall(platform, files, application).variables(Optional.empty());
        Map<String, String> own =
                application.program() instanceof Program.WithCommands program
                        ? VariableReferences.partlyExpanded(program.environment(), common)
                        : Map.of();
        common.remove("PORT");
        return new Builds(application, files, path, common, own);
    }

    /** Returns the copy in which the application runs: the result of its build, if it has one. */
    private Artifact releaseCopy(String path) {
        return builds(path).release();
    }

    private Artifact unpacked(Program.Image image) {
        String input =
                application.account().name()
                        + (image.isDockerCompatible() ? ContainerText.DOCKER : "")
                        + assignments(application.deployment().writable().variables());
        return LocalFiles.result(application, image.source(), input, unpacking(image));
    }

    private String unpacking(Program.Image image) {
        return image.isArchive()
                ? ContainerText.load(files.artifact(application, image.source()).path())
                : ContainerText.pull(image.source());
    }

    private Build build(
            Artifact result, String script, Map<String, String> variables, List<String> scratch) {
        Map<String, String> places =
                new TreeMap<>(
                        Map.of("RELEASE", result.directory(), "PORT", Integer.toString(port)));
        builds(result.source())
                .dependencies()
                .ifPresent(installed -> places.put("DEPENDENCIES", installed.directory()));
        Map<String, String> environment = new TreeMap<>(places);
        environment.putAll(VariableReferences.expanded(variables, places));
        Map<String, String> parameters = launch(Map.of(), Optional.empty());
        parameters.keySet().removeAll(limits().keySet());
        parameters.put("command", replacingShell(script));
        parameters.put("log", LogFiles.of(application, "build"));
        builds(result.source()).archive().ifPresent(path -> parameters.put(Build.ARCHIVE, path));
        parameters.put("environment", assignments(environment));
        parameters.put("directory", result.directory());
        if (application.deployment().build().isEmpty()
                && application.deployment().dependencies().isEmpty()) {
            parameters.put(Build.IMPLIED, "true");
        }
        parameters.put(Build.SCRATCH, OwnDirectories.joined(scratch));
        builds(result.source())
                .dependencies()
                .filter(installed -> !installed.equals(result))
                .ifPresent(installed -> parameters.put(Build.INSTALLED, installed.directory()));
        return build(result, parameters);
    }

    /** A build downloads its packages, also on a staging platform. */
    private Build build(Artifact result, Map<String, String> parameters) {
        parameters.remove(Destinations.PARAMETER);
        return new Build(machines, result, new Task(application.name(), Build.TASK, parameters));
    }

    Optional<PlatformOperation.RunRelease> release() {
        return application
                .deployment()
                .release()
                .map(line ->
                        new PlatformOperation.RunRelease(machines.getFirst(), releaseTask(line)));
    }

    /**
     * Without the key, the task has no such parameter, so an upgrade of Aplomb repeats no command.
     */
    private Task releaseTask(String line) {
        Map<String, String> parameters = shell(Task.RELEASE, line);
        application
                .deployment()
                .lockTimeoutS()
                .ifPresent(timeoutS -> parameters.put(Task.LOCK_TIMEOUT, timeoutS.toString()));
        return new Task(application.name(), Task.RELEASE, parameters);
    }

    /** The failure of any command of the line must keep the data from leaving the lab. */
    Optional<Task> mask() {
        return application
                .deployment()
                .mask()
                .map(line -> "set -e; " + line)
                .map(line ->
                        task(
                                "mask",
                                isDockerCompatible()
                                        ? ShellQuoting.line(List.of("exec", "/bin/sh", "-c", line))
                                        : line));
    }

    private Task task(String name, String line) {
        return new Task(application.name(), name, shell(name, line));
    }

    private Program.WithCommands command() {
        return (Program.WithCommands) application.program();
    }

    static String assignments(Map<String, String> environment) {
        return ShellQuoting.line(
                environment.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
    }

    private Map<String, String> launch(Map<String, String> own, Optional<String> release) {
        Map<String, String> environment = variables(release);
        environment.putAll(VariableReferences.expanded(own, environment));
        Map<String, String> parameters = limits();
        parameters.putAll(
                Map.of(
                        "user",
                        application.account().name(),
                        "environment",
                        assignments(environment),
                        "log",
                        LogFiles.of(application, "server-" + port),
                        "oom_score_adj",
                        OOM_SCORE_ADJ,
                        "denied_ports",
                        deniedPorts()));
        platform.staging()
                .flatMap(Isolation::outgoing)
                .ifPresent(allowed ->
                        parameters.put(
                                Destinations.PARAMETER,
                                new Destinations(platform).rules(allowed, List.of())));
        return parameters;
    }

    private Map<String, String> limits() {
        Map<String, String> parameters = new TreeMap<>();
        Deployment.Limits limits = application.deployment().limits();
        limits.memory().ifPresent(size -> parameters.put("memory_max", size));
        limits.cpu().ifPresent(share -> parameters.put("cpu_quota", share));
        return parameters;
    }

    /**
     * Returns the ports on the instance's machines that carry the data of others. While one is
     * free, as in a restart, the application could listen there for requests and passwords, or keep
     * the owner from starting.
     */
    private String deniedPorts() {
        Set<Integer> ports = new TreeSet<>(Set.of(CONSOLE_PORT));
        NetworkPolicy internal = NetworkPolicy.of(platform);
        machines.forEach(machine -> internal.numbersOf(machine).forEach(ports::add));
        // The others are public, or on the loopback address, so the firewall does not know them.
        if (runsOnAny(platform.entry().balancers())) {
            ports.addAll(platform.entryPorts());
        }
        platform.database().ifPresent(_ -> ports.add(Database.LOCAL_PORT));
        // With the drill's port at every site, a link to another site restarts no instance.
        platform.database()
                .filter(database -> runsOnAny(database.on()))
                .ifPresent(database -> ports.add(NetworkPolicy.settingsOf(database).drillPort()));
        // With the servers' port on every machine, a server can move without a restart of the
        // instances.
        platform.valkeys()
                .forEach(valkey -> ports.addAll(List.of(valkey.port(), valkey.localPort())));
        application.allPorts().forEach(ports::remove);
        return ports.stream()
                .filter(each -> each >= FIRST_UNPRIVILEGED_PORT)
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    private boolean runsOnAny(List<String> others) {
        return !Collections.disjoint(machines, others);
    }

    /** Returns the variables that the platform defines. */
    private Map<String, String> variables(Optional<String> release) {
        Map<String, String> variables = new TreeMap<>(Map.of("PORT", Integer.toString(port)));
        if (fixed) {
            variables.put("MACHINE_ADDRESS", platform.address(machines.getFirst()).toString());
        }
        if (release.isPresent()) {
            Builds builds = builds(release.get());
            variables.put("RELEASE", builds.release().directory());
            // The machines keep the directories that a release names.
            builds.dependencies()
                    .ifPresent(installed -> variables.put("DEPENDENCIES", installed.directory()));
        }
        platform.files().ifPresent(shared -> variables.put("FILES", shared.directory(application)));
        application.database().ifPresent(name -> addDatabase(variables, name));
        platform.valkeys().stream()
                .filter(valkey -> valkey.application().equals(application.name()))
                .forEach(valkey -> addValkey(variables, valkey));
        return variables;
    }

    private static void addValkey(Map<String, String> variables, Valkey valkey) {

        variables.put("REDIS_HOST", "127.0.0.1");
        variables.put("REDIS_PORT", Integer.toString(valkey.localPort()));
        variables.put("REDIS_PASSWORD", SecretReferences.to(valkey.secret()));
        variables.put(
                "REDIS_URL",
                "redis://default:%s@127.0.0.1:%d"
                        .formatted(SecretReferences.inUrl(valkey.secret()), valkey.localPort()));
    }

    private void addDatabase(Map<String, String> variables, String name) {
        Database database = platform.database().orElseThrow();
        String password = SecretReferences.to(database.secret(name));
        String encoded = SecretReferences.inUrl(database.secret(name));
        variables.put("DATABASE_HOST", "127.0.0.1");
        variables.put("DATABASE_PORT", Integer.toString(Database.LOCAL_PORT));
        variables.put("DATABASE_NAME", name);
        variables.put("DATABASE_USER", name);
        variables.put("DATABASE_PASSWORD", password);
        String server =
                "%s://%s:%s@127.0.0.1:%d/"
                        .formatted(
                                switch (database.engine().syntax()) {
                                    case POSTGRESQL -> "postgresql";
                                    case MYSQL -> "mysql";
                                },
                                name,
                                encoded,
                                Database.LOCAL_PORT);
        variables.put("DATABASE_URL", server + name);
        for (String further : application.furtherDatabases()) {
            variables.put(application.urlVariable(further), server + further);
        }
        // MariaDB Connector/J does not decode the parameters of a URL. From version 4, it also
        // refuses a self-signed certificate unless the URL has a mode.
        String login =
                database.scheme().equals("mariadb")
                        ? "sslMode=trust&user=%s&password=%s".formatted(name, password)
                        : "user=%s&password=%s".formatted(name, encoded);
        variables.put(
                "DATABASE_JDBC_URL",
                "jdbc:%s://127.0.0.1:%d/%s?%s"
                        .formatted(database.scheme(), Database.LOCAL_PORT, name, login));
    }
}
