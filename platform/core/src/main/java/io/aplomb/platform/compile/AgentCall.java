package io.aplomb.platform.compile;

import io.aplomb.cluster.pcs.ShellQuoting;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Program;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The agent and the parameters with which one instance of an application runs. */
record AgentCall(Platform platform, LocalFiles files, Application application, int port) {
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
                        ShellQuoting.line(entries)));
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
