package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.remote.Installation;
import io.aplomb.platform.remote.RemoteSite;
import io.aplomb.platform.remote.Ssh;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The platform commands on a computer that is not a node. Each runs the same command on a node,
 * through {@code ssh}, and returns its exit code.
 */
record RemoteCommands(Map<String, String> environment, PrintStream out, PrintStream err) {
    /** The name of the confirmation of {@link Installation}s. */
    private static final String INSTALL = "install";

    /** The options that name a file or a machine of this computer's choice. */
    private static final Set<String> LOCAL_OPTIONS =
            Set.of(PlatformSpec.JSON, PlatformSpec.HTML, AppSpec.FILE, AppSpec.ON);

    /** Prints a private directory. It also removes those that lost connections have left. */
    private static final String RECEIVE =
            "find /var/tmp -maxdepth 1 -name \"aplomb-bundle.*\" -user root -mtime +1 -exec rm -rf {} + || true;"
                    + " directory=$(mktemp -d /var/tmp/aplomb-bundle.XXXXXXXX); cat >\"$directory/bundle\";"
                    + " echo; echo \"$directory\"";

    int plan(ParseResult command, Source source) throws IOException, InterruptedException {
        int code = 0;
        for (Platform platform : source.contents().sites()) {
            Desired desired = source.compile(platform);
            RemoteSite site = examine(desired);
            boolean _ = printInstallations(site);
            if (site.coordinator().hasDaemon()) {
                code = Math.max(code, run(site.coordinator().ssh(), command, source, List.of()));
            } else {
                out.println();
                Plan plan = Plan.of(desired, Observed.nothing(""), false);
                out.print(PlanText.of(platform, plan, PlatformSpec.shown(command, desired)));
            }
        }
        return code;
    }

    int apply(ParseResult command, Source source) throws IOException, InterruptedException {
        return apply(command, source, source.contents().sites(), List.of());
    }

    /** Replaces machines, at the site of the first. */
    int replace(ParseResult command, Source source, List<String> machines)
            throws IOException, InterruptedException {
        PlatformFile file = source.contents();
        Platform site = file.siteOf(machines.getFirst()).orElse(file.main());
        return apply(command, source, List.of(site), machines);
    }

    /**
     * Maintains the main site. The connection ends if its machine reboots, but the work goes on.
     */
    int maintain(ParseResult command, Source source) throws IOException, InterruptedException {
        List<String> operands = new ArrayList<>(List.of("--"));
        operands.addAll(command.matchedPositionalValue(0, List.<String>of()));
        Map<String, Platform> nodes = nodes(List.of(source.contents().main()), "");
        return run(RemoteSite.firstRunning(nodes, environment), command, source, operands);
    }

    private int apply(
            ParseResult command, Source source, List<Platform> sites, List<String> operands)
            throws IOException, InterruptedException {
        for (Platform platform : sites) {
            RemoteSite site = examine(source.compile(platform));
            Ssh coordinator = site.coordinator().ssh();
            List<String> options = new ArrayList<>();
            for (String empty : install(command, site)) {
                options.add(PlatformSpec.CONFIRM + "=" + empty);
            }
            options.addAll(operands);
            site.introduce(out::println);
            int code = run(coordinator, command, source, options);
            if (code != 0) {
                return code;
            }
        }
        return 0;
    }

    int drill(ParseResult command, Source source) throws IOException, InterruptedException {
        Map<String, Platform> nodes = nodes(List.of(source.contents().main()), "");
        return run(RemoteSite.firstRunning(nodes, environment), command, source, List.of());
    }

    /** Runs a subcommand of {@code app}. */
    int app(ParseResult command, PlatformFile file) throws IOException, InterruptedException {
        String application = command.matchedPositionalValue(0, "");
        Map<String, Platform> nodes = nodes(file.sites(), application);
        if (command.hasMatchedOption(AppSpec.ON)) {
            String chosen = command.matchedOptionValue(AppSpec.ON, "");
            if (!nodes.containsKey(chosen)) {
                throw new IOException(
                        "there is no node '%s'; %s"
                                .formatted(chosen, Suggestions.advice(chosen, nodes.keySet())));
            }
            nodes.keySet().retainAll(Set.of(chosen));
        }
        Ssh ssh = RemoteSite.firstRunning(nodes, environment);
        List<String> line = new ArrayList<>(List.of("aplomb", "app", command.commandSpec().name()));
        boolean hasPage = command.hasMatchedOption(AppSpec.PAGE);
        line.addAll(
                hasPage ? List.of(AppSpec.PAGE, AppMaintenance.STANDARD_INPUT) : options(command));
        line.add("--");
        command.matchedPositionalsSet().forEach(each -> line.addAll(each.originalStringValues()));
        if (!hasPage) {
            return ssh.attach(line);
        }
        byte[] page = AppMaintenance.page(command);
        out.print(ssh.output(line, input -> input.write(page)));
        return 0;
    }

    /** Returns the sites by node. Within a site, the machines of an application come first. */
    private static Map<String, Platform> nodes(List<Platform> sites, String application) {
        Map<String, Platform> nodes = new LinkedHashMap<>();
        for (Platform site : sites) {
            site.applications().stream()
                    .filter(each -> each.name().equals(application))
                    .forEach(each -> each.on().forEach(name -> nodes.put(name, site)));
            site.nodes().forEach(name -> nodes.put(name, site));
        }
        return nodes;
    }

    private RemoteSite examine(Desired desired) throws IOException, InterruptedException {
        Platform platform = desired.platform();
        out.printf("Examining %s with ssh.%n", String.join(", ", platform.machines().keySet()));
        return RemoteSite.examine(
                platform,
                desired.requirements(),
                environment,
                problem -> err.println("Warning: " + problem));
    }

    /** Returns whether there are any. */
    private boolean printInstallations(RemoteSite site) {
        List<Installation> all = site.installations();
        if (!all.isEmpty()) {
            out.printf("Installations, which need --confirm %s:%n", INSTALL);
            all.forEach(each -> each.steps().forEach(step -> out.println("  " + step)));
        }
        return !all.isEmpty();
    }

    /** Returns the empty databases that the packages have created, which a replica may replace. */
    private List<String> install(ParseResult command, RemoteSite site)
            throws IOException, InterruptedException {
        for (Installation each : site.installations()) {
            each.check();
        }
        if (printInstallations(site)
                && !PlatformCommands.isConfirmed(command, INSTALL, "These change the machines.")) {
            throw new IOException(
                    "nothing was installed\n  to accept that, add: --confirm " + INSTALL);
        }
        List<String> created = new ArrayList<>();
        for (Installation each : site.installations()) {
            created.addAll(each.run(out::println));
        }
        return created;
    }

    /** Runs a command on a copy of the platform file and of its local files. */
    private int run(Ssh ssh, ParseResult command, Source source, List<String> moreArguments)
            throws IOException, InterruptedException {
        out.printf("Sending the files to %s.%n", ssh.machine());
        String directory =
                ssh.output(Ssh.script(RECEIVE, List.of()), source::writeBundle)
                        .lines()
                        .reduce("", (_, last) -> last);
        if (!directory.matches("/var/tmp/aplomb-bundle\\.\\w+")) {
            throw new IOException(
                    "the shell of %s prints text after a command".formatted(ssh.machine()));
        }
        List<String> line = new ArrayList<>(List.of("aplomb"));
        if (command.commandSpec().name().equals("replace")) {
            line.add("machine");
        }
        line.add(command.commandSpec().name());
        line.add(PlatformSpec.BUNDLE + "=" + directory + "/bundle");
        line.addAll(options(command));
        line.addAll(moreArguments);
        List<String> reports =
                Stream.of(PlatformSpec.JSON, PlatformSpec.HTML)
                        .filter(command::hasMatchedOption)
                        .toList();
        reports.forEach(option -> line.add("%s=%s/%1$s".formatted(option, directory)));
        out.flush();
        int code = ssh.attach(line);
        try {
            for (String option : reports) {
                fetch(ssh, directory + "/" + option, command.matchedOptionValue(option, ""));
            }
            ssh.output(List.of("rm", "-rf", directory), Ssh.Input.NONE);
        } catch (IOException failed) {
            err.println((reports.isEmpty() ? "Warning: " : "Error: ") + failed.getMessage());
            return reports.isEmpty() ? code : Math.max(code, 1);
        }
        return code;
    }

    /** A drill that could not begin has no report. */
    private static void fetch(Ssh ssh, String remote, String local)
            throws IOException, InterruptedException {
        String text =
                ssh.output(
                        Ssh.script("[ ! -e \"$1\" ] || cat \"$1\"", List.of(remote)),
                        Ssh.Input.NONE);
        if (!text.isEmpty()) {
            Files.writeString(Path.of(local), text);
        }
    }

    /** Returns the options of a command line that have the same meaning on a node. */
    private static List<String> options(ParseResult command) {
        List<String> options = new ArrayList<>();
        for (OptionSpec each : command.matchedOptionsSet()) {
            String name = each.longestName();
            if (each.arity().max() == 0) {
                options.add(name);
            } else if (!LOCAL_OPTIONS.contains(name)) {
                each.originalStringValues().forEach(value -> options.add(name + "=" + value));
            }
        }
        return options;
    }
}
