package io.aplomb.host.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** How this process was started. */
public final class ThisProgram {
    private ThisProgram() {}

    /**
     * The command of this process up to the jar: what follows is the subcommand.
     *
     * @throws IOException when it does not run from a jar
     */
    public static List<String> command() throws IOException {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> arguments = Arrays.asList(self.arguments().orElse(new String[0]));
        int jar = arguments.indexOf("-jar");
        if (self.command().isEmpty() || jar < 0 || jar + 1 >= arguments.size()) {
            throw new IOException("this starts itself again: run it from the jar or ./aplomb");
        }
        List<String> command = new ArrayList<>(List.of(self.command().get()));
        command.addAll(arguments.subList(0, jar + 2));
        return command;
    }
}
