package io.aplomb.lab.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.lab.Ground;
import io.aplomb.lab.cli.LabLine.Answer;
import io.aplomb.linux.ProcessImage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The {@code aplomb lab} command and the entry point of a lab's supervisor process. */
public final class LabCommand {
    public static final String NAME = "lab";

    /** The internal supervisor command. Arguments: DIRECTORY MODE TOPOLOGY. */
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

    /** Returns the command-line syntax. */
    public static CommandSpec spec() {
        return LabSpec.lab();
    }

    /** Returns the syntax of the supervisor command. */
    public static CommandSpec supervisorSpec() {
        CommandSpec command = CommandSpec.create().name(SUPERVISOR);
        command.usageMessage().hidden(true);
        command.addPositional(
                PositionalParamSpec.builder()
                        .index("0..2")
                        .arity("3")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .paramLabel("DIRECTORY MODE TOPOLOGY")
                        .build());
        return command;
    }

    /** Runs a lab until it is asked to stop. */
    public int supervise(ParseResult command) {
        List<String> words = command.matchedPositionalValue(0, List.of());
        return new LabSupervisor(Path.of(words.get(0)), Ground.valueOf(words.get(1)), out)
                .run(words.get(2), Path.of(System.getProperty(LAUNCHER, "aplomb")));
    }

    /** Runs the subcommand after {@code lab}. */
    public int run(ParseResult lab) {
        if (!lab.hasSubcommand()) {
            throw new ParameterException(
                    lab.commandSpec().commandLine(), "Name a command, one of those below.");
        }
        ParseResult command = lab.subcommand();
        List<String> words = command.matchedPositionalValue(0, List.of());
        try {
            return carryOut(LabFolders.of(environment), command, words);
        } catch (IOException failure) {
            err.println(failure.getMessage());
            return FAILED;
        }
    }

    private int carryOut(LabFolders labs, ParseResult command, List<String> words)
            throws IOException {
        String order = command.commandSpec().name();
        return switch (order) {
            case "up" ->
                    new LabStart(labs, out, err)
                            .start(
                                    words.getFirst(),
                                    command.matchedOptionValue(LabSpec.NAME, ""),
                                    command.hasMatchedOption(LabSpec.LOOPBACK));
            case "down" -> down(labs, which(labs, words.isEmpty() ? "" : words.getFirst()));
            case "status" -> status(labs, words, command.hasMatchedOption(LabSpec.JSON));
            default -> runOnLab(labs.folder(which(labs, lab(command))), command, words);
        };
    }

    private static String lab(ParseResult command) {
        return command.matchedOptionValue(LabSpec.LAB, "");
    }

    private int runOnLab(Path folder, ParseResult command, List<String> words) throws IOException {
        String order = command.commandSpec().name();
        return switch (order) {
            case "exec" -> exec(folder, words);
            case "logs" -> {
                Answer files = ask(folder, "logs", words.getFirst());
                if (files.exitCode() != OK) {
                    yield tell(files);
                }
                List<Path> paths = new ArrayList<>();
                for (String file : files.text().split("\0", -1)) {
                    paths.add(Path.of(file));
                }
                new LogReader(paths, out).read(command.hasMatchedOption(LabSpec.FOLLOW));
                yield OK;
            }
            case "slow" ->
                    tell(
                            ask(
                                    folder,
                                    order,
                                    words.getFirst(),
                                    LabSpec.DELAY,
                                    command.matchedOptionValue(LabSpec.DELAY, "100ms")));
            case "cut" -> tell(LabLine.ask(LabFolders.socket(folder), cut(command, words)));
            default -> tell(LabLine.ask(LabFolders.socket(folder), order(order, words)));
        };
    }

    private static List<String> order(String name, List<String> words) {
        List<String> order = new ArrayList<>(List.of(name));
        order.addAll(words);
        return order;
    }

    private static List<String> cut(ParseResult command, List<String> words) {
        List<String> order = order("cut", words);
        if (command.hasMatchedOption(LabSpec.ONE_WAY)) {
            order.add(LabSpec.ONE_WAY);
        }
        if (command.hasMatchedOption(LabSpec.NETWORK)) {
            order.add(LabSpec.NETWORK);
            order.add(command.matchedOptionValue(LabSpec.NETWORK, ""));
        }
        return order;
    }

    private int tell(Answer answer) {
        (answer.exitCode() == OK ? out : err).println(answer.text());
        return answer.exitCode();
    }

    private static Answer ask(Path folder, String... words) throws IOException {
        return LabLine.ask(LabFolders.socket(folder), List.of(words));
    }

    private int status(LabFolders labs, List<String> words, boolean json) throws IOException {
        List<String> asked = words.isEmpty() ? labs.up() : List.of(which(labs, words.getFirst()));
        if (asked.isEmpty() && !json) {
            out.println("no lab is up; `aplomb lab up tp5` starts one");
        }
        int worst = OK;
        for (String lab : asked) {
            worst = Math.max(worst, tell(ask(labs.folder(lab), json ? "status-json" : "status")));
        }
        return worst;
    }

    private int down(LabFolders labs, String lab) throws IOException {
        Answer answer = ask(labs.folder(lab), "down");
        LabStart.awaitEnd(labs.folder(lab));
        out.println(lab + " is down; nothing of it is left");
        return answer.exitCode();
    }

    /** Returns the named lab, or the only running one if none is named. */
    private static String which(LabFolders labs, String named) throws IOException {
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

    /** Replaces this process with the program, which thereby owns the terminal, signals and exit code. */
    private int exec(Path folder, List<String> words) throws IOException {
        List<String> order = order("enter", words);
        if (words.size() == 1) {
            order.add("bash");
        }
        Answer entrance = LabLine.ask(LabFolders.socket(folder), order);
        if (entrance.exitCode() != OK) {
            return tell(entrance);
        }
        List<String> command = List.of(entrance.text().split("\0", -1));
        out.flush();
        throw ProcessImage.replace(command);
    }
}
