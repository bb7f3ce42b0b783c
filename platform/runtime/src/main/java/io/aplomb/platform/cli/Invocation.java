package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.CommandTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A command line that acts on a platform, divided into the options that select its {@link Target}
 * and the arguments for its parser. The arguments after {@code --} are never examined. Immutable.
 *
 * @param tokens the command and its other arguments, as they were typed
 * @param fileOption the value of {@code --file}
 * @param lab the value of {@code --lab}, which is an empty text if the option names no lab
 * @param machine the value of {@code --on}
 */
public record Invocation(
        List<String> tokens,
        Optional<String> fileOption,
        Optional<String> lab,
        Optional<String> machine) {
    /** The option that names the platform file. */
    public static final String FILE = "--file";

    /** The option that directs a command to a lab. */
    public static final String LAB = "--lab";

    /** The option that names the machine that runs a command. */
    public static final String ON = "--on";

    /** The commands whose operand is the platform file. */
    static final Set<String> WITH_FILE_OPERAND = Set.of("plan", "apply", "drill", "rebuild");

    /** The commands that read the platform file, and choose their machines themselves. */
    private static final Set<String> READING_THE_FILE =
            Set.of("plan", "apply", "drill", "rebuild", "machine", "maintain");

    /** The commands for which the platform file only has the addresses of the machines. */
    private static final Set<String> OTHERS =
            Set.of(
                    "app",
                    "status",
                    "top",
                    "logs",
                    "doctor",
                    "report",
                    "db",
                    "volume",
                    "mirror",
                    "backup",
                    "restore",
                    "history",
                    "availability",
                    "site",
                    "secret",
                    "console",
                    "ssh-key");

    /** The commands of pcs that the status advises or an operator has, which work through ssh. */
    private static final Map<String, Set<String>> ADVISED =
            Map.of(
                    "pcs",
                    Set.of("status"),
                    "alert",
                    Set.of("test"),
                    "cluster",
                    Set.of("start"),
                    "node",
                    Set.of("standby", "unstandby", "unmaintenance"),
                    "resource",
                    Set.of("cleanup", "enable", "manage"));

    private static final String END_OF_OPTIONS = "--";

    /** Copies the list. */
    public Invocation {
        tokens = List.copyOf(tokens);
    }

    /** Returns whether a command acts on a platform. */
    public static boolean supports(String command) {
        return READING_THE_FILE.contains(command) || OTHERS.contains(command);
    }

    /** Returns whether a command line, which begins with its command, acts on a platform. */
    public static boolean supports(List<String> line) {
        if (line.size() < 2
                || !ADVISED.getOrDefault(line.getFirst(), Set.of()).contains(line.get(1))) {
            return supports(line.getFirst());
        }
        // Without an operand, a command of pcs can mean this node. With -f, it acts on a local
        // file.
        boolean hasOperand = line.size() > 2 && !line.get(2).startsWith("-");
        return (hasOperand || Set.of("pcs", "alert").contains(line.getFirst()))
                && line.stream().noneMatch(word -> word.startsWith("-f"));
    }

    /**
     * Divides a command line that this class {@linkplain #supports(List) supports}.
     *
     * @throws IOException if an option lacks its value, or the file is named twice
     */
    public static Invocation of(List<String> line) throws IOException {
        List<String> tokens = new ArrayList<>(line);
        Optional<String> file = remove(tokens, FILE);
        Optional<String> lab = remove(tokens, LAB);
        Optional<String> machine = takesOn(line.getFirst()) ? remove(tokens, ON) : Optional.empty();
        Invocation invocation = new Invocation(tokens, file, lab, machine);
        if (file.isPresent() && invocation.fileOperand().isPresent()) {
            throw new IOException(
                    "both %s and %s are given as the platform file; remove one"
                            .formatted(file.get(), invocation.fileOperand().get()));
        }
        return invocation;
    }

    /** Returns the descriptions of a command's options for the target, for its help. */
    public static Map<String, String> help(String command) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put(
                FILE + " FILE",
                "The platform file (default: platform.yaml). On a computer that is not one of its machines, the command runs through ssh.");
        options.put(
                LAB + " [NAME]",
                command.equals("rebuild")
                        ? "Rehearse it in a new lab of this name (default: rebuild)."
                        : "Run it in the lab of 'aplomb lab up FILE', or in this lab.");
        if (takesOn(command)) {
            options.put(
                    ON + " MACHINE", "Run it on this machine (default: the first that answers).");
        }
        return options;
    }

    /** The command {@code volume} has an option {@code --on} of its own. */
    private static boolean takesOn(String command) {
        return !READING_THE_FILE.contains(command) && !command.equals("volume");
    }

    /** Removes an option from a list, and returns its value. */
    static Optional<String> remove(List<String> tokens, String option) throws IOException {
        int index = indexOf(tokens, option);
        if (index < 0) {
            return Optional.empty();
        }
        String word = tokens.remove(index);
        String value = word.equals(option) ? "" : word.substring(option.length() + 1);
        if (word.equals(option) && index < tokens.size() && isValue(option, tokens.get(index))) {
            value = tokens.remove(index);
        }
        if (value.isEmpty() && !option.equals(LAB)) {
            throw new IOException(
                    "%s needs a value; see: aplomb %s --help".formatted(option, tokens.getFirst()));
        } else if (indexOf(tokens, option) >= 0) {
            throw new IOException("%s is given twice; remove one".formatted(option));
        }
        return Optional.of(value);
    }

    /** In {@code apply --lab shop.yaml}, the option has no value. */
    private static boolean isValue(String option, String word) {
        return !word.startsWith("-")
                && !(option.equals(LAB) && (word.contains(".") || word.contains("/")));
    }

    private static int indexOf(List<String> tokens, String option) {
        for (int i = 1; i < end(tokens); i++) {
            if (tokens.get(i).equals(option) || tokens.get(i).startsWith(option + "=")) {
                return i;
            }
        }
        return -1;
    }

    private static int end(List<String> tokens) {
        return tokens.contains(END_OF_OPTIONS) ? tokens.indexOf(END_OF_OPTIONS) : tokens.size();
    }

    /** Returns the name of the command. */
    public String command() {
        return tokens.getFirst();
    }

    /** Returns whether the command reads the platform file. */
    public boolean readsFile() {
        return READING_THE_FILE.contains(command());
    }

    /** Returns whether the command is {@code machine upgrade}, which only uses {@code ssh}. */
    boolean isUpgrade() {
        return command().equals("machine")
                && operands().stream().limit(1).map(tokens::get).anyMatch("upgrade"::equals);
    }

    /** Returns the platform file, which need not exist. */
    public String file() {
        return fileOption.or(this::fileOperand).orElse(PlatformSpec.DEFAULT_FILE);
    }

    private Optional<String> fileOperand() {
        return WITH_FILE_OPERAND.contains(command())
                ? operands().stream().findFirst().map(tokens::get)
                : Optional.empty();
    }

    /** Returns whether the command is to print its help. */
    public boolean asksForHelp() {
        return Arguments.asksForHelp(tokens);
    }

    /**
     * Returns whether it is a rehearsal or a refresh that has yet to restore the backups in a lab.
     */
    public boolean restoresInLab() {
        return command().equals("apply")
                && (has(PlatformSpec.REHEARSE) || has(PlatformSpec.REFRESH))
                && !has(PlatformSpec.LAB_DIRECTORY)
                && !has(PlatformSpec.DATA);
    }

    /** Returns whether the command line has an option, before any {@code --}. */
    public boolean has(String option) {
        return indexOf(tokens, option) >= 0;
    }

    /** Returns the arguments between the command and {@code --}. */
    List<String> arguments() {
        return tokens.subList(1, end(tokens));
    }

    /** Returns the indexes of the subcommand and of the operands. */
    List<Integer> operands() {
        List<String> flags = CommandTable.get(command()).select(arguments()).flagNames();
        List<Integer> operands = new ArrayList<>();
        for (int i = 1; i < tokens.size(); i++) {
            String word = tokens.get(i);
            if (i > end(tokens) || word.equals("-") || !word.startsWith("-")) {
                operands.add(i);
            } else if (i < end(tokens) && !word.contains("=") && !flags.contains(word)) {
                i++;
            }
        }
        return operands;
    }

    /** Returns this command line with another argument, at the end of its options. */
    public Invocation with(String argument) {
        List<String> more = new ArrayList<>(tokens);
        more.add(end(tokens), argument);
        return new Invocation(more, fileOption, lab, machine);
    }

    /** Returns this command line without an option that has a value, however often it is given. */
    Invocation without(String option) {
        List<String> fewer = new ArrayList<>(tokens);
        for (int index; (index = indexOf(fewer, option)) >= 0; ) {
            if (fewer.remove(index).equals(option) && index < end(fewer)) {
                fewer.remove(index);
            }
        }
        return new Invocation(fewer, fileOption, lab, machine);
    }

    /** Returns the arguments for a parser that sees this computer's files. */
    public List<String> localArguments() {
        return readsFile() && fileOption.isPresent() ? with(FILE + "=" + file()).tokens : tokens;
    }
}
