package io.aplomb.platform.compile;

import io.aplomb.cluster.pcs.ShellQuoting;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The agent and the parameters with which one instance of an application runs.
 *
 * @param machines those on which the instance can run
 */
record AgentCall(
        Platform platform,
        LocalFiles files,
        Application application,
        List<String> machines,
        int port) {
    /** The console's default port, to which browsers send tokens. */
    private static final int CONSOLE_PORT = 8404;

    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    /** Returns the agent's name, followed by its parameters as {@code NAME=VALUE}. */
    List<String> arguments(String id) {
        return switch (application.program()) {
            case Program.Tomcat it -> arguments("aplomb:Tomcat", tomcat(id, it));
            case Program.Command it -> arguments("aplomb:Process", process(it));
            case Program.Service it -> List.of("service:" + it.unit());
            case Program.Agent it ->
                    arguments(it.name(), expanded(it.parameters(), variables(it.files())));
        };
    }

    private static List<String> arguments(String agent, Map<String, String> parameters) {
        return Stream.concat(
                        Stream.of(agent),
                        parameters.entrySet().stream()
                                .map(each -> each.getKey() + "=" + each.getValue()))
                .toList();
    }

    private Map<String, String> tomcat(String id, Program.Tomcat tomcat) {
        Map<String, String> parameters = launch(tomcat.environment(), Optional.empty());
        parameters.put(
                "home",
                tomcat.hasLocalHome()
                        ? files.artifact(application, tomcat.home()).path()
                        : tomcat.home());
        // The default is in the state directory, which only root can enter.
        parameters.put("base", "/srv/aplomb/tomcat/" + id);
        parameters.put("war", files.artifact(application, tomcat.war()).path());
        parameters.put("port", Integer.toString(port));
        parameters.put("health", tomcat.alive());
        if (!application.routing().path().isEmpty()) {
            parameters.put("context", application.routing().path());
        }
        tomcat.javaHome().ifPresent(path -> parameters.put("java_home", path));
        tomcat.javaOptions().ifPresent(options -> parameters.put("java_opts", options));
        return parameters;
    }

    private Map<String, String> process(Program.Command command) {
        Map<String, String> parameters = launch(command.environment(), command.files());
        parameters.put("command", command.line());
        command.files()
                .ifPresent(
                        path ->
                                parameters.put(
                                        "directory",
                                        files.artifact(application, path).directory()));
        return parameters;
    }

    private Map<String, String> launch(Map<String, String> own, Optional<String> release) {
        Map<String, String> environment = variables(release);
        environment.putAll(expanded(own, environment));
        List<String> entries =
                environment.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList();
        return new TreeMap<>(
                Map.of(
                        "user",
                        application.account().name(),
                        "environment",
                        ShellQuoting.line(entries),
                        "denied_ports",
                        deniedPorts()));
    }

    /**
     * Returns the ports on the instance's machines that carry the data of others. While one is
     * free, as in a restart, the application could listen there for requests and passwords.
     */
    private String deniedPorts() {
        Set<Integer> ports = new TreeSet<>(Set.of(CONSOLE_PORT));
        if (runsOnAny(platform.entry().balancers())) {
            ports.addAll(platform.entry().ports());
        }
        platform.database().ifPresent(_ -> ports.add(Database.LOCAL_PORT));
        platform.database()
                .filter(each -> runsOnAny(each.on()))
                .ifPresent(each -> ports.add(each.port()));
        platform.applications().stream()
                .filter(each -> runsOnAny(each.on()))
                .forEach(each -> ports.addAll(each.ports()));
        application.ports().forEach(ports::remove);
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
        release.ifPresent(
                path -> variables.put("RELEASE", files.artifact(application, path).directory()));
        platform.files().ifPresent(shared -> variables.put("FILES", shared.directory(application)));
        application.database().ifPresent(name -> addDatabase(variables, name));
        return variables;
    }

    private void addDatabase(Map<String, String> variables, String name) {
        Database database = platform.database().orElseThrow();
        String password = "{secret:%s}".formatted(database.secret(name));
        variables.put("DATABASE_HOST", "127.0.0.1");
        variables.put("DATABASE_PORT", Integer.toString(Database.LOCAL_PORT));
        variables.put("DATABASE_NAME", name);
        variables.put("DATABASE_USER", name);
        variables.put("DATABASE_PASSWORD", password);
        variables.put(
                "DATABASE_JDBC_URL",
                "jdbc:%s://127.0.0.1:%d/%s?user=%s&password=%s"
                        .formatted(database.scheme(), Database.LOCAL_PORT, name, name, password));
    }

    /** Replaces {@code ${NAME}} in the values. Other names stay as they are. */
    private static Map<String, String> expanded(
            Map<String, String> values, Map<String, String> variables) {
        Map<String, String> result = new TreeMap<>(values);
        variables.forEach(
                (name, value) ->
                        result.replaceAll((_, text) -> text.replace("${" + name + "}", value)));
        return result;
    }
}
