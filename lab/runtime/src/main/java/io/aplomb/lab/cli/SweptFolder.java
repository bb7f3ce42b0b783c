package io.aplomb.lab.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A folder that is there as long as a program, and goes with it, whatever ends that. */
public final class SweptFolder {
    /**
     * The shell itself writes nowhere: telling of a killed program may be its own end. What still
     * ends may write once more, so it sweeps until nothing is left, for ten seconds.
     */
    private static final String KEEPER =
            """
            exec 3>&1 4>&2 >/dev/null 2>&1
            rm -rf -- "$0"
            mkdir -m 700 -- "$0" && (exec "$@" >&3 2>&4 3>&- 4>&-)
            code=$?
            tries=0
            until rm -rf -- "$0" || [ "$tries" -ge 100 ]; do
              tries=$((tries + 1))
              sleep 0.1
            done
            exit $code
            """;

    private SweptFolder() {}

    /**
     * The command that makes the folder, empty, and runs the program.
     *
     * @param folder gone at the latest when the next program comes for it
     */
    public static List<String> command(Path folder, List<String> program) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", KEEPER, folder.toString()));
        command.addAll(program);
        return command;
    }
}
