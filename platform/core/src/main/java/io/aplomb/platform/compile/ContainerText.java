package io.aplomb.platform.compile;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.ShellTokenizer;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.List;

/**
 * The generator of the shell commands that unpack and run an application's image.
 *
 * <p>Unpacking is the application's build. It leaves the image and the script {@code container} in
 * the release's directory, so an image is kept, rolled back to and removed like any release. Podman
 * runs without root, as an ordinary program of {@code aplomb:Process}, whose control group also
 * holds the container.
 */
final class ContainerText {
    /** The variable with the names of those that a container gets. */
    static final String VARIABLES = "CONTAINER_VARIABLES";

    /** The variable that is set for a container which is compatible with Docker. */
    static final String DOCKER = "APLOMB_DOCKER";

    private static final String NAME = "[A-Za-z_]\\w*";
    private static final String RUN = "exec ./container run";
    private static final String SCRIPT = ShellScripts.text("container");

    private ContainerText() {}

    /**
     * Returns the build for an image in a registry. With the name of the transport, Podman
     * completes a short name as Docker and Skopeo do.
     */
    static String pull(String reference) {
        // That transport accepts no tag before a digest.
        String name = reference.replaceFirst(":[^:/@]*@", "@");
        return unpack("pull " + ShellQuoting.quoted("docker://" + name));
    }

    /** Returns the build for an archive on the machine. */
    static String load(String path) {
        return unpack("load --input " + ShellQuoting.quoted(path));
    }

    private static String unpack(String arguments) {
        return "printf %%s %s >container && /bin/chmod +x container && ./container %s && /bin/sync -f ."
                .formatted(ShellQuoting.quoted(SCRIPT), arguments);
    }

    /**
     * Returns the command that gives the arguments of a line to the image's entry point. A leading
     * {@code env -u NAME} removes variables, assignments then set some, and the word {@code exec}
     * puts the next in place of the entry point.
     */
    static String withArguments(String line) {
        List<String> tokens = ShellTokenizer.of(line);
        List<String> arguments = new ArrayList<>();
        if (tokens.size() > 2 && tokens.subList(0, 2).equals(List.of("env", "-u"))) {
            tokens = tokens.subList(1, tokens.size());
            while (tokens.size() > 1
                    && tokens.getFirst().equals("-u")
                    && tokens.get(1).matches(NAME)) {
                arguments.addAll(List.of("--unset", tokens.get(1)));
                tokens = tokens.subList(2, tokens.size());
            }
        }
        List<String> assignments =
                tokens.stream().takeWhile(word -> word.matches("(?s)" + NAME + "=.*")).toList();
        List<String> rest = tokens.subList(assignments.size(), tokens.size());
        assignments.forEach(each -> arguments.addAll(List.of("--env", each)));
        if (rest.size() > 1 && rest.getFirst().equals("exec")) {
            arguments.addAll(rest.subList(1, rest.size()));
        } else {
            arguments.add("--");
            arguments.addAll(rest);
        }
        return run(arguments);
    }

    /**
     * Returns the parameter {@code port_rules} of a container that is compatible with Docker. It
     * finds the platform's servers at their usual ports.
     *
     * @param serves whether the balancers must reach it
     */
    static String portRules(Platform platform, Application application, boolean serves) {
        List<String> rules = new ArrayList<>(List.of("connect:80:" + application.port()));
        platform.database()
                .ifPresent(database ->
                        rules.add(
                                switch (database.engine().syntax()) {
                                    case POSTGRESQL -> "connect:5432:" + Database.LOCAL_PORT;
                                    case MYSQL -> "connect:3306:" + Database.LOCAL_PORT;
                                }));
        platform.valkeys().stream()
                .filter(valkey -> valkey.application().equals(application.name()))
                .forEach(valkey -> rules.add("connect:6379:" + valkey.localPort()));
        if (serves) {
            rules.add("listen:80:" + application.port());
            application.allPorts().forEach(port -> rules.add("listen:%d:%1$d".formatted(port)));
        }
        return String.join(" ", rules);
    }

    /** Returns the command that runs a shell command in a new container. */
    static String shell(String line) {
        return run(List.of("/bin/sh", "-c", line));
    }

    /** Returns the command that runs a program in a new container. */
    static String run(List<String> arguments) {
        return RUN + " " + ShellQuoting.line(arguments) + ";";
    }

    /** Returns whether a command is one of these. */
    static boolean isContainer(String command) {
        return command.startsWith(RUN + " ");
    }
}
