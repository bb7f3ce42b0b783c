package io.aplomb.cluster.cli.command;

import io.aplomb.base.command.Arguments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;

/**
 * The command {@code aplomb links DIR}, which creates symbolic links to this program under the
 * names that scripts call.
 */
public final class LinksCommand {
    /** The subcommand name. */
    public static final String NAME = "links";

    /** The program names that the launcher recognizes. */
    static final List<String> NAMES =
            List.of(
                    "pcs",
                    "crm_mon",
                    "crm_verify",
                    "crm_simulate",
                    "crm_node",
                    "crm_attribute",
                    "crm_master",
                    "crm_resource",
                    "attrd_updater",
                    "cibadmin",
                    "crm_diff",
                    "crmadmin",
                    "crm_standby",
                    "crm_ticket",
                    "crm_failcount",
                    "stonith_admin",
                    "corosync-quorumtool",
                    "corosync-cfgtool",
                    "corosync-cmapctl",
                    "haproxy",
                    "keepalived",
                    "varnishd");

    /** System property in which the launcher passes its own path. */
    private static final String LAUNCHER = "aplomb.program";

    private final PrintStream out;
    private final PrintStream err;

    public LinksCommand(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    /**
     * Creates the links. An existing file that is not a link is left unchanged, and the exit code
     * is then 1.
     */
    public int run(Arguments command) {
        String launcher = System.getProperty(LAUNCHER, "");
        if (launcher.isEmpty()) {
            err.println(
                    "Error: the links must point to the launcher: start the program with ./aplomb");
            return 1;
        }
        try {
            return createLinks(Path.of(command.operand(0, ".")), Path.of(launcher));
        } catch (IOException | InvalidPathException refused) {
            err.println("Error: " + refused.getMessage());
            return 1;
        }
    }

    int createLinks(Path directory, Path launcher) throws IOException {
        Files.createDirectories(directory);
        int code = 0;
        for (String name : NAMES) {
            Path link = directory.resolve(name);
            if (Files.exists(link, java.nio.file.LinkOption.NOFOLLOW_LINKS)
                    && !Files.isSymbolicLink(link)) {
                err.println("Error: " + link + " already exists and is not a link");
                code = 1;
                continue;
            }
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, launcher);
            out.println(link + " -> " + launcher);
        }
        return code;
    }
}
