package io.aplomb.cache.varnishd;

import io.aplomb.cache.ban.Ban;
import io.aplomb.cache.vcl.Backend;
import io.aplomb.cache.vcl.BackendSpec;
import io.aplomb.cache.vcl.Parameters;
import io.aplomb.cache.vcl.ShellPattern;
import io.aplomb.cache.vcl.syntax.SourceFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The management commands, with the names, status codes and output columns of varnish-cli(7).
 * Thread-safe.
 */
final class Commands {
    static final String BANNER =
            "Aplomb cache CLI 1.0\n\nType 'help' for command list.\nType 'quit' to close CLI session.";

    private interface Handler {
        String run(List<String> arguments) throws CommandException;
    }

    private record Command(String usage, int min, int max, Handler handler) {}

    private final Map<String, Command> commands = new TreeMap<>();
    private final Options options;
    private final Programs programs;
    private final CacheService service;

    /** The overrides of {@code backend.set_health}, by route. */
    private final Map<String, String> adminHealth = new HashMap<>();

    private int reloads;

    Commands(Options options, Programs programs, CacheService service) {
        this.options = options;
        this.programs = programs;
        this.service = service;
        add("help [<command>]", 0, 1, this::help);
        add("banner", 0, 0, _ -> BANNER);
        add("ping [<timestamp>]", 0, 1, _ -> "PONG " + programs.nowMs() / 1000 + " 1.0");
        add("status", 0, 0, _ -> "Child in state running");
        add("vcl.load <configname> <filename> [auto|warm]", 2, 3, a -> load(a, source(a.get(1))));
        add(
                "vcl.inline <configname> <quoted_VCLstring> [auto|warm]",
                2,
                3,
                a -> load(a, new SourceFile("<vcl.inline>", a.get(1))));
        add("vcl.use <configname|label>", 1, 1, this::use);
        add("vcl.label <label> <configname>", 2, 2, this::label);
        add("vcl.discard <configname|label>...", 1, Integer.MAX_VALUE, this::discard);
        add("vcl.list", 0, 0, _ -> listPrograms());
        add("vcl.show [-v] [<configname>]", 0, 2, this::show);
        add(
                "ban <field> <operator> <arg> [&& <field> <oper> <arg> ...]",
                3,
                Integer.MAX_VALUE,
                this::ban);
        add("ban.list", 0, 0, _ -> listBans());
        add("backend.list [<backend_pattern>]", 0, 1, this::listBackends);
        add("backend.set_health <backend_pattern> [auto|healthy|sick]", 2, 2, this::setHealth);
        add("param.show [<param>]", 0, 1, this::showParameters);
        add("param.set <param> <value>", 2, 2, a -> setParameter(a.get(0), a.get(1)));
        add("param.reset <param>", 1, 1, a -> setParameter(a.get(0), "default"));
    }

    private void add(String usage, int min, int max, Handler handler) {
        commands.put(usage.split(" ", 2)[0], new Command(usage, min, max, handler));
    }

    /** Runs a command and returns its output. */
    synchronized String run(List<String> words) throws CommandException {
        Command command = command(words.getFirst());
        List<String> arguments = words.subList(1, words.size());
        if (!arguments.isEmpty() && arguments.getFirst().matches("-[jpl]")) {
            throw new CommandException(
                    CommandException.UNIMPLEMENTED,
                    "The option " + arguments.getFirst() + " is not supported");
        }
        if (arguments.size() < command.min()) {
            throw new CommandException(CommandException.TOO_FEW, "Too few parameters");
        }
        if (arguments.size() > command.max()) {
            throw new CommandException(CommandException.TOO_MANY, "Too many parameters");
        }
        return command.handler().run(arguments);
    }

    /** Loads the file of {@code -f} again and activates it, then discards the previous reload. */
    synchronized String reload(String file) throws CommandException {
        String previous = programs.activeName();
        List<String> name = List.of("reload-" + ++reloads);
        load(name, source(file));
        String result = use(name);
        if (previous.startsWith("reload-")
                && programs.entries().values().stream()
                        .noneMatch(entry -> previous.equals(entry.target()))) {
            discard(List.of(previous));
        }
        return result;
    }

    private Command command(String name) throws CommandException {
        Command command = commands.get(name);
        if (command == null) {
            throw new CommandException(
                    CommandException.UNKNOWN, "Unknown request.\nType 'help' for more info.");
        }
        return command;
    }

    private String help(List<String> arguments) throws CommandException {
        return arguments.isEmpty()
                ? commands.values().stream()
                        .map(Command::usage)
                        .collect(Collectors.joining("\n", "", "\nquit\n"))
                : command(arguments.getFirst()).usage();
    }

    private SourceFile source(String file) throws CommandException {
        return programs.source(file)
                .orElseThrow(() -> new CommandException("Cannot read '" + file + "'"));
    }

    private String load(List<String> arguments, SourceFile file) throws CommandException {
        if (arguments.size() > 2 && !arguments.get(2).matches("auto|warm")) {
            throw new CommandException(
                    "The state '"
                            + arguments.get(2)
                            + "' is not supported: a loaded VCL is always warm");
        }
        String warnings = programs.load(arguments.getFirst(), file);
        try {
            service.refresh();
        } catch (CommandException refused) {
            programs.discard(arguments.getFirst());
            throw refused;
        }
        return warnings + "VCL compiled.";
    }

    private String use(List<String> arguments) throws CommandException {
        programs.use(arguments.getFirst());
        return "VCL '" + arguments.getFirst() + "' now active";
    }

    private String label(List<String> arguments) throws CommandException {
        programs.setLabel(arguments.getFirst(), arguments.getLast());
        return "";
    }

    private String discard(List<String> names) throws CommandException {
        for (String name : names) {
            programs.discard(name);
        }
        adminHealth.keySet().retainAll(programs.backends().keySet());
        service.refresh();
        return "";
    }

    private String listPrograms() {
        StringBuilder out = new StringBuilder();
        programs.entries()
                .forEach(
                        (name, entry) ->
                                out.append(
                                        "%-10s %5s %7s %6s    %s%s\n"
                                                .formatted(
                                                        name.equals(programs.activeName())
                                                                ? "active"
                                                                : "available",
                                                        entry.target() == null ? "auto" : "label",
                                                        "warm",
                                                        "-",
                                                        name,
                                                        entry.target() == null
                                                                ? ""
                                                                : "    ->    " + entry.target())));
        return out.toString();
    }

    private String show(List<String> arguments) throws CommandException {
        boolean verbose = !arguments.isEmpty() && arguments.getFirst().equals("-v");
        List<SourceFile> files =
                programs.entry(
                                arguments.size() > (verbose ? 1 : 0)
                                        ? arguments.getLast()
                                        : programs.activeName())
                        .program()
                        .sources();
        return verbose
                ? IntStream.range(0, files.size())
                        .mapToObj(
                                i ->
                                        "// VCL.SHOW %d %d %s\n%s\n"
                                                .formatted(
                                                        i,
                                                        files.get(i).text().length(),
                                                        files.get(i).name(),
                                                        files.get(i).text()))
                        .collect(Collectors.joining())
                : files.getFirst().text();
    }

    private String ban(List<String> words) throws CommandException {
        try {
            service.store().ban(Ban.of(words));
            return "";
        } catch (IllegalArgumentException malformed) {
            throw new CommandException(String.valueOf(malformed.getMessage()), malformed);
        }
    }

    private String listBans() {
        return service.store().bans().reversed().stream()
                .map(ban -> ban + "\n")
                .collect(Collectors.joining("", "Present bans:\n", ""));
    }

    /** Returns the backends that match {@code [vcl.]backend}, by their full names. */
    private Map<String, Backend> backends(String pattern) {
        String full = pattern.contains(".") ? pattern : programs.activeName() + "." + pattern;
        ShellPattern matcher = new ShellPattern(full, false, true, false);
        Map<String, Backend> found = new LinkedHashMap<>();
        programs.entries()
                .forEach(
                        (name, entry) ->
                                entry.program()
                                        .backends()
                                        .forEach(
                                                backend ->
                                                        found.put(
                                                                name + "." + backend.spec().name(),
                                                                backend)));
        found.keySet().removeIf(name -> !matcher.matches(name));
        return found;
    }

    private String listBackends(List<String> arguments) {
        String row = "%-30s %-10s %-10s %s\n";
        StringBuilder out =
                new StringBuilder(row.formatted("Backend name", "Admin", "Probe", "Health"));
        backends(arguments.isEmpty() ? "*" : arguments.getFirst())
                .forEach(
                        (name, backend) -> {
                            BackendSpec.Probe probe = backend.spec().probe();
                            out.append(
                                    row.formatted(
                                            name,
                                            adminHealth.getOrDefault(
                                                    backend.route(),
                                                    probe == null ? "healthy" : "probe"),
                                            probe == null ? "0/0" : "-/" + probe.window(),
                                            service.isHealthy(backend) ? "healthy" : "sick"));
                        });
        return out.toString();
    }

    private String setHealth(List<String> arguments) throws CommandException {
        String state = arguments.getLast().toLowerCase(Locale.ROOT).replace("auto", "probe");
        Collection<Backend> matching = backends(arguments.getFirst()).values();
        if (!state.matches("probe|healthy|sick")) {
            throw new CommandException("Invalid state " + arguments.getLast());
        }
        if (matching.isEmpty()) {
            throw new CommandException("No Backends matches");
        }
        for (Backend backend : matching) {
            service.setHealth(backend, state);
            adminHealth.put(backend.route(), state);
        }
        return "";
    }

    private String showParameters(List<String> arguments) throws CommandException {
        if (!Parameters.names().containsAll(arguments)) {
            throw new CommandException("Unknown parameter \"" + arguments.getFirst() + "\".");
        }
        String format = arguments.isEmpty() ? "%-30s %s\n" : "%s\n        Value is: %s\n";
        return (arguments.isEmpty() ? Parameters.names() : arguments)
                .stream()
                        .map(name -> format.formatted(name, programs.parameters().text(name)))
                        .collect(Collectors.joining());
    }

    private String setParameter(String name, String value) throws CommandException {
        if (options.readOnly.contains(name)) {
            throw new CommandException(
                    CommandException.AUTHENTICATION, "parameter \"" + name + "\" is protected.");
        }
        Parameters before = programs.parameters();
        try {
            programs.setParameters(before.with(name, value));
            service.refresh();
        } catch (IllegalArgumentException | CommandException refused) {
            programs.setParameters(before);
            throw new CommandException(String.valueOf(refused.getMessage()), refused);
        }
        return Parameters.isTuning(name)
                ? "This parameter tunes Varnish's internals and has no effect."
                : "";
    }
}
