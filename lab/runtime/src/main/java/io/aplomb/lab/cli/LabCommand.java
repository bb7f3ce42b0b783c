package io.aplomb.lab.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.lab.IsolationMode;
import io.aplomb.lab.cli.LabControlProtocol.LabReply;
import io.aplomb.linux.ProcessImage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The {@code aplomb lab} command and the entry point of a lab's supervisor process. */
public final class LabCommand {
    public static final String NAME = "lab";

    /** The internal supervisor command. Arguments: DIRECTORY TOPOLOGY MODE DISKS KEPT DORMANT. */
    public static final String SUPERVISOR = "lab-supervisor";

    private static final int OK = 0;
    private static final int FAILED = 1;

    /** System property that the launcher sets to its own path. */
    private static final String LAUNCHER = "aplomb.program";

    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    public LabCommand(Map<String, String> environment, PrintStream out, PrintStream err) {
        this.environment = Map.copyOf(environment);
        this.out = out;
        this.err = err;
    }

    /** Runs a lab until it is asked to stop. */
    public int supervise(Arguments command) {
        List<String> arguments = command.operands();
        try {
            return new LabSupervisor(
                            Path.of(arguments.get(0)),
                            LabOptions.parse(arguments.subList(2, 6)),
                            out)
                    .run(arguments.get(1), launcher());
        } catch (IOException invalid) {
            err.println(invalid.getMessage());
            return FAILED;
        }
    }

    /** Returns the program that a lab's machines run as Aplomb. */
    static Path launcher() {
        return Path.of(System.getProperty(LAUNCHER, "aplomb"));
    }

    /** Runs the subcommand after {@code lab}. */
    public int run(Arguments command) {
        List<String> arguments = command.operands();
        try {
            return execute(LabDirectories.of(environment), command, arguments);
        } catch (IOException failure) {
            err.println(failure.getMessage());
            return FAILED;
        }
    }

    private int execute(LabDirectories labs, Arguments command, List<String> arguments)
            throws IOException {
        String request = command.name();
        return switch (request) {
            case "up" ->
                    new LabStart(labs, new LabPlatforms(environment, out, err), out, err)
                            .start(
                                    arguments.getFirst(),
                                    command.value(LabSpec.NAME, ""),
                                    options(command),
                                    command.has(LabSpec.EMPTY));
            case "down" ->
                    down(labs, selectLab(labs, arguments.isEmpty() ? "" : arguments.getFirst()));
            case "status" -> status(labs, arguments, command.has(LabSpec.JSON));
            default -> runOnLab(labs.directory(selectLab(labs, lab(command))), command, arguments);
        };
    }

    private static LabOptions options(Arguments up) throws IOException {
        return new LabOptions(
                up.has(LabSpec.LOOPBACK) ? IsolationMode.LOOPBACK : IsolationMode.best(),
                up.has(LabSpec.DISKS),
                LabOptions.parseKept(up.value(LabSpec.KEEP, "")),
                false);
    }

    private static String lab(Arguments command) {
        return command.value(LabSpec.LAB, "");
    }

    private int runOnLab(Path directory, Arguments command, List<String> arguments)
            throws IOException {
        String request = command.name();
        return switch (request) {
            case "exec" -> exec(directory, arguments);
            case "logs" -> {
                LabReply files = ask(directory, "logs", arguments.getFirst());
                if (files.exitCode() != OK) {
                    yield print(files);
                }
                List<Path> paths = new ArrayList<>();
                for (String file : files.text().split("\0", -1)) {
                    paths.add(Path.of(file));
                }
                new LogReader(paths, out).read(command.has(LabSpec.FOLLOW));
                yield OK;
            }
            case "slow" ->
                    print(
                            ask(
                                    directory,
                                    request,
                                    arguments.getFirst(),
                                    LabSpec.DELAY,
                                    command.value(LabSpec.DELAY, "100ms")));
            case "cut" ->
                    print(
                            LabControlProtocol.ask(
                                    LabDirectories.socket(directory), cut(command, arguments)));
            default ->
                    print(
                            LabControlProtocol.ask(
                                    LabDirectories.socket(directory), request(request, arguments)));
        };
    }

    private static List<String> request(String name, List<String> arguments) {
        List<String> request = new ArrayList<>(List.of(name));
        request.addAll(arguments);
        return request;
    }

    private static List<String> cut(Arguments command, List<String> arguments) {
        List<String> request = request("cut", arguments);
        if (command.has(LabSpec.ONE_WAY)) {
            request.add(LabSpec.ONE_WAY);
        }
        if (command.has(LabSpec.NETWORK)) {
            request.add(LabSpec.NETWORK);
            request.add(command.value(LabSpec.NETWORK, ""));
        }
        return request;
    }

    private int print(LabReply reply) {
        (reply.exitCode() == OK ? out : err).println(reply.text());
        return reply.exitCode();
    }

    private static LabReply ask(Path directory, String... arguments) throws IOException {
        return LabControlProtocol.ask(LabDirectories.socket(directory), List.of(arguments));
    }

    private int status(LabDirectories labs, List<String> arguments, boolean json)
            throws IOException {
        List<String> selected =
                arguments.isEmpty() ? labs.up() : List.of(selectLab(labs, arguments.getFirst()));
        if (selected.isEmpty() && !json) {
            out.println("no lab is up; `aplomb lab up tp5` starts one");
        }
        int worst = OK;
        for (String lab : selected) {
            worst =
                    Math.max(
                            worst,
                            print(ask(labs.directory(lab), json ? "status-json" : "status")));
        }
        return worst;
    }

    private int down(LabDirectories labs, String lab) throws IOException {
        LabReply reply = ask(labs.directory(lab), "down");
        LabStart.awaitEnd(labs.directory(lab));
        out.println(lab + " is down; nothing of it is left");
        return reply.exitCode();
    }

    /** Returns the named lab, or the only running one if none is named. */
    static String selectLab(LabDirectories labs, String named) throws IOException {
        List<String> up = labs.up();
        if (up.isEmpty()) {
            throw new IOException("no lab is up; `aplomb lab up tp5` starts one");
        }
        if (named.isEmpty() && up.size() > 1) {
            throw new IOException(
                    "several labs are up: %s; name one".formatted(String.join(", ", up)));
        }
        if (!named.isEmpty() && !up.contains(named)) {
            throw new IOException(
                    "no lab '%s' is up; %s".formatted(named, Suggestions.advice(named, up)));
        }
        return named.isEmpty() ? up.getFirst() : named;
    }

    /**
     * Replaces this process with the program, which thereby owns the terminal, signals and exit
     * code.
     */
    private int exec(Path directory, List<String> arguments) throws IOException {
        List<String> request = request("enter", arguments);
        if (arguments.size() == 1) {
            request.add("bash");
        }
        LabReply enterCommand = LabControlProtocol.ask(LabDirectories.socket(directory), request);
        if (enterCommand.exitCode() != OK) {
            return print(enterCommand);
        }
        List<String> command = List.of(enterCommand.text().split("\0", -1));
        out.flush();
        throw ProcessImage.replace(command);
    }
}
