package io.aplomb.system.cluster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.cli.command.ClusterPrograms;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code console} blocks of a guide. A line {@code MACHINE# COMMAND} is run in a lab, and the
 * lines that follow it must appear in its output. The command must succeed, unless it ends with
 * {@code || true}.
 */
public final class ConsoleSession {

    private static final Pattern BLOCK = Pattern.compile("```console\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PROMPT = Pattern.compile("([\\w,-]+)# (.*)");
    private static final String MAY_FAIL = " || true";
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private ConsoleSession() {}

    /** Runs the blocks of a page, whose path is relative to the project. */
    public static void run(ClusterLab lab, String page) throws Exception {
        List<String> lines =
                BLOCK.matcher(Files.readString(ProjectDirectory.root().resolve(page)))
                        .results()
                        .flatMap(block -> block.group(1).lines())
                        .toList();
        assertThat(lines).isNotEmpty();
        String output = "";
        for (String line : lines) {
            Matcher prompt = PROMPT.matcher(line);
            if (prompt.matches() && prompt.group(1).contains(",")) {
                switchPower(lab, prompt.group(1).split(","), prompt.group(2));
            } else if (prompt.matches()) {
                output = execute(lab, lab.machine(prompt.group(1)), prompt.group(2));
            } else {
                assertThat(output).as(lab::logs).contains(line);
            }
        }
    }

    private static void switchPower(ClusterLab lab, String[] names, String event) throws Exception {
        assertThat(event).isIn("(the machines lose power)", "(the machines start)");
        for (String name : names) {
            if (event.contains("start")) {
                lab.bootAgain(lab.machine(name));
            } else {
                lab.machine(name).powerOff();
            }
        }
    }

    private static String execute(ClusterLab lab, LabMachine machine, String command)
            throws Exception {
        if (command.equals("(the machine loses power)")) {
            machine.powerOff();
            LabMachine other =
                    lab.machines().stream().filter(LabMachine::isOn).findFirst().orElseThrow();
            lab.awaitStatus(other, "OFFLINE: [ %s ]".formatted(machine.name()));
            return "";
        }
        // The daemon runs a command much faster than a new JVM, but has no shell and no status
        // command.
        if (!command.startsWith("aplomb ")
                || command.contains(" < ")
                || command.startsWith("aplomb status")) {
            // A guide may show the status of a cluster that has problems.
            String tolerated = command.startsWith("aplomb status") ? "; test $? -lt 3" : "";
            return machine.runChecked(
                    "timeout",
                    Long.toString(LIMIT.toSeconds()),
                    "sh",
                    "-c",
                    "exec 2>&1; " + command + tolerated);
        }
        String arguments = command.replace(MAY_FAIL, "").substring("aplomb ".length());
        if (!ClusterPrograms.names().contains(arguments.split(" ")[0])) {
            arguments = "pcs " + arguments;
        }
        AdminSocket.Result result;
        try {
            result = AdminSocket.of(machine).within(LIMIT).ask(arguments.split(" "));
        } catch (IOException silent) {
            throw new AssertionError(command + "\n" + lab.logs(), silent);
        }
        assertThat(result.succeeded())
                .as(() -> "%s: %s%n%s".formatted(command, result.text(), lab.logs()))
                .isEqualTo(!command.endsWith(MAY_FAIL));
        return result.text();
    }
}
