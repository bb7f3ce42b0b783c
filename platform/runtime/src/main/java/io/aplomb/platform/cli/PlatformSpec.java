package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.platform.compile.Desired;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The names of the platform commands and of their options. */
public final class PlatformSpec {
    /** The names of the commands. */
    public static final List<String> NAMES =
            List.of("init", "plan", "apply", "drill", "app", "machine", "maintain", "rebuild");

    /** The internal option that tells a drill inside a lab where the lab's sockets are. */
    public static final String LAB_DIRECTORY = "--lab-directory";

    /** The option of a rebuild that names the exported key. */
    public static final String KEY = "--key";

    /** The option of a rebuild that names the time to return to. */
    public static final String TIME = "--time";

    /** The option of a rebuild that starts the applications before their files are restored. */
    public static final String FILES_LAST = "--files-last";

    /** The option that accepts a consequence. */
    public static final String CONFIRM = "--confirm";

    /** The internal option that names the copy of the files that {@code ssh} has brought. */
    static final String BUNDLE = "--bundle";

    /**
     * The internal option by which {@code machine upgrade} reaches the lock through {@code ssh}.
     */
    static final String CALL = "--call";

    static final String DEFAULT_FILE = "platform.yaml";
    static final String OFFLINE = "--offline";
    static final String TEMPLATE = "--template";
    static final String SCHEMA = "--schema";
    static final String SHOW = "--show";
    static final String FROM = "--from";
    static final String NO_ROLLBACK = "--no-rollback";
    static final String ONLY = "--only";
    static final String SKIP = "--skip";
    static final String PAGE = "--page";
    static final String LIMIT = "--limit";
    static final String RANDOM = "--random";
    static final String CONDITIONS = "--conditions";
    static final String SEED = "--seed";
    static final String ROUNDS = "--rounds";
    static final String JSON = "--json";
    static final String HTML = "--html";
    static final String REBOOT = "--reboot";
    static final String CANCEL = "--cancel";

    private PlatformSpec() {}

    /** Returns a compiled platform if a command line asks to see it. */
    static Optional<Desired> shown(Arguments command, Desired desired) {
        return Optional.of(desired).filter(_ -> command.has(SHOW));
    }

    /** Returns the platform file that a command line names. */
    public static String file(Arguments command) {
        String operand =
                command.name().equals("init")
                                || Invocation.WITH_FILE_OPERAND.contains(command.name())
                        ? command.operand(0, DEFAULT_FILE)
                        : DEFAULT_FILE;
        return command.value(Invocation.FILE, operand);
    }

    /**
     * Parses the command line of one of the {@link #NAMES}.
     *
     * @throws IOException if it is not valid
     */
    public static Arguments parse(Invocation invocation) throws IOException {
        List<String> tokens = invocation.localArguments();
        try {
            Arguments command =
                    CommandTable.get(invocation.command()).parse(tokens.subList(1, tokens.size()));
            if (command.name().equals("rebuild")) {
                String _ = key(command);
            }
            return command;
        } catch (UsageException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    /** Returns the file of the key that a rebuild requires. */
    static String key(Arguments command) throws IOException {
        return command.value(KEY)
                .orElseThrow(
                        () ->
                                new IOException(
                                        "--key is required\n  it names the file with the output of: aplomb backup export-key"));
    }
}
