package io.aplomb.host.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Determines the command that started this process. */
public final class SelfCommand {
    private SelfCommand() {}

    /**
     * Returns this process's command up to and including the jar; a subcommand can be appended.
     *
     * @throws IOException if the process does not run from a jar
     */
    public static List<String> command() throws IOException {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> arguments = Arrays.asList(self.arguments().orElse(new String[0]));
        int jar = arguments.indexOf("-jar");
        if (self.command().isEmpty() || jar < 0 || jar + 1 >= arguments.size()) {
            throw new IOException(
                    "this command starts child processes of itself: run it from the jar or ./aplomb");
        }
        List<String> command = new ArrayList<>(List.of(self.command().get()));
        command.addAll(arguments.subList(0, jar + 2));
        return command;
    }
}
