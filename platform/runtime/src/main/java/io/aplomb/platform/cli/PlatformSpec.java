package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import io.aplomb.base.command.UsageException;
import io.aplomb.platform.apply.Selection;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.LabPart;
import io.aplomb.platform.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The names of the platform commands and of their options. */
public final class PlatformSpec {
    /** The names of the commands. */
    public static final List<String> NAMES =
            List.of(
                    "init",
                    "plan",
                    "apply",
                    "drill",
                    "app",
                    "machine",
                    "maintain",
                    "history",
                    SshKeyCommand.NAME,
                    "restore",
                    "rebuild");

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

    /** The option that names the repository of the backups. */
    public static final String FROM = "--from";

    /** The option of a command that is not to contact the machines. */
    public static final String OFFLINE = "--offline";

    /** The option that applies a file in a lab, on the data of the backups. */
    public static final String REHEARSE = "--rehearse";

    /** The option that gives a staging platform the masked data of another's backups. */
    public static final String REFRESH = "--refresh";

    /** The option of a rehearsal or a refresh that names what its lab keeps. */
    public static final String KEEP = "--keep";

    /** The internal option that names the archive of a refresh. */
    public static final String DATA = "--data";

    /** The internal option that names the machines whose packages {@code apply} would install. */
    static final String INSTALLING = "--installing";

    /** The internal option that names the copy of the files that {@code ssh} has brought. */
    static final String BUNDLE = "--bundle";

    /**
     * The internal option by which {@code machine upgrade} reaches the lock through {@code ssh}.
     */
    static final String CALL = "--call";

    static final String DEFAULT_FILE = "platform.yaml";
    static final String TEMPLATE = "--template";
    static final String SCHEMA = "--schema";
    static final String SHOW = "--show";
    static final String NO_ROLLBACK = "--no-rollback";
    static final String ONLY = "--only";
    static final String AGAIN = "--again";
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
    static final String BEGIN = "--begin";
    static final String END = "--end";

    private PlatformSpec() {}

    /** Returns a compiled platform if a command line asks to see it. */
    static Optional<Desired> shown(Arguments command, Desired desired) {
        return Optional.of(desired).filter(_ -> command.has(SHOW));
    }

    /** Returns the applications that a command line of {@code plan} or {@code apply} selects. */
    static Selection.Choice choice(Arguments command) {
        return new Selection.Choice(command.value(ONLY), Set.copyOf(command.list(AGAIN)));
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
            } else if (command.name().equals("apply")) {
                checkApply(command);
            }
            return command;
        } catch (UsageException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    /** Refuses the options of a rehearsal without it, since the command would change production. */
    static void checkApply(Arguments command) throws IOException {
        boolean rehearse = command.has(REHEARSE);
        boolean refresh = command.has(REFRESH);
        if (rehearse && refresh) {
            throw new IOException("--rehearse and --refresh exclude each other; remove one");
        } else if ((rehearse || refresh) && !command.has(LAB_DIRECTORY)) {
            String _ = key(command);
        }
        for (String option : List.of(PAGE, LIMIT, JSON, OFFLINE)) {
            if (command.has(option) && !rehearse) {
                throw new IOException(option + " needs --rehearse");
            }
        }
        for (String option : List.of(KEY, FROM, TIME, KEEP)) {
            if (command.has(option) && !rehearse && !refresh) {
                throw new IOException(option + " needs --rehearse or --refresh");
            }
        }
        if ((rehearse || refresh) && command.has(ONLY)) {
            throw new IOException(
                    "a rehearsal or a refresh applies the whole file; remove " + ONLY);
        }
        if (rehearse && command.has(NO_ROLLBACK)) {
            throw new IOException("a rehearsal includes the rollback; remove " + NO_ROLLBACK);
        }
    }

    /**
     * Returns the parts that the lab of a rehearsal or a refresh keeps.
     *
     * @param others the further values that the option may have
     */
    public static Set<LabPart> keptParts(Arguments command, String... others) throws IOException {
        List<String> known = new ArrayList<>(List.of(others));
        known.add(LabPart.NETWORK.key());
        for (String part : command.list(KEEP)) {
            if (!known.contains(part)) {
                throw new IOException(
                        "this command cannot keep '%s'; %s"
                                .formatted(part, Suggestions.advice(part, known)));
            }
        }
        return command.list(KEEP).contains(LabPart.NETWORK.key())
                ? Set.of(LabPart.NETWORK)
                : Set.of();
    }

    /**
     * Returns whether a command line accepts a consequence, or else the user does at the terminal.
     */
    public static boolean isConfirmed(Arguments command, Plan.Confirmation confirmation) {
        return PlatformCommands.isConfirmed(
                command.list(CONFIRM),
                confirmation.name(),
                "With this change, " + confirmation.consequence() + ".");
    }

    /** Returns the file of the key that a rebuild requires. */
    static String key(Arguments command) throws IOException {
        return command.value(KEY)
                .orElseThrow(() ->
                        new IOException(
                                "--key is required\n  it names the file with the output of: aplomb backup export-key"));
    }
}
