package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.CommandTable;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.ThisComputer;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.model.Valkey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The place where a command that acts on a platform runs. It is decided once, before the command is
 * parsed. A parser only ever acts on its own machine.
 */
public enum Target {
    /** This process. */
    HERE,

    /** A machine of the platform file; see {@link SshTarget}. */
    SSH,

    /** A machine of a lab. */
    LAB,

    /** A lab that the command makes from the backups. */
    TEMPORARY_LAB;

    /**
     * Returns the target of a command line.
     *
     * @param directory the working directory
     * @throws IOException if that depends on a platform file that cannot be read
     */
    public static Target of(Invocation invocation, Map<String, String> environment, Path directory)
            throws IOException {
        if (invocation.asksForHelp() || lacksSubcommand(invocation)) {
            return HERE;
        } else if (invocation.restoresInLab()) {
            requireLinux();
            return TEMPORARY_LAB;
        } else if (invocation.isUpgrade()) {
            if (invocation.lab().isPresent()) {
                throw new IOException(
                        "a lab runs this computer's Aplomb, so it has nothing to upgrade; remove --lab");
            }
            return SSH;
        } else if (invocation.lab().isPresent()) {
            requireLinux();
            return LAB;
        }
        Path path = directory.resolve(invocation.file());
        if (needsNoOtherMachine(invocation, Files.exists(path), StateDirectory.of(environment))) {
            return HERE;
        }
        PlatformFile file = Source.describe(path.toString());
        String self = EventJournal.nodeName(environment);
        Optional<Platform> own = file.siteOf(self);
        boolean here =
                own.isPresent()
                        && invocation.machine().orElse(self).equals(self)
                        && (!invocation.readsFile() || own.get().nodes().contains(self));
        return here ? HERE : SSH;
    }

    private static void requireLinux() throws IOException {
        if (!ThisComputer.isLinux()) {
            throw new IOException(
                    "this command uses a lab on this computer, and a lab needs Linux");
        }
    }

    private static boolean lacksSubcommand(Invocation invocation) {
        return invocation.arguments().isEmpty()
                && CommandTable.get(invocation.command()).needsSubcommand();
    }

    /** Returns whether a command runs here, whichever machines the platform file has. */
    private static boolean needsNoOtherMachine(
            Invocation invocation, boolean hasFile, StateDirectory state) {
        boolean named = invocation.fileOption().isPresent() || invocation.machine().isPresent();
        if (invocation.has(PlatformSpec.BUNDLE)
                || invocation.has(PlatformSpec.LAB_DIRECTORY)
                || invocation.has(PlatformSpec.OFFLINE)
                || (!named && invocation.has(StateDirectory.OPTION))) {
            return true;
        }
        return switch (invocation.command()) {
            case "plan", "apply", "drill", "machine" -> false;
            // On a new machine, it writes the file from the backup, with the former machines.
            case "rebuild" -> !hasFile || (!named && Files.exists(state.socket()));
            default ->
                    examinesFiles(invocation)
                            || (!named && (!hasFile || Files.exists(state.membership())));
        };
    }

    private static boolean examinesFiles(Invocation invocation) {
        return invocation.command().equals("doctor") && !invocation.operands().isEmpty();
    }

    /** Returns the site of the first machine that a command line names, or else the main site. */
    public static Platform site(Invocation invocation, PlatformFile file) {
        return invocation.arguments().stream()
                .flatMap(word -> file.siteOf(word).stream())
                .findFirst()
                .orElse(file.main());
    }

    /**
     * Returns the machines that can run a command, the best first. They belong to one site, so that
     * an outage never directs a change to the other.
     *
     * @throws IOException if {@code --on} names no machine of the file
     */
    public static List<String> machines(Invocation invocation, PlatformFile file)
            throws IOException {
        if (invocation.machine().isPresent()) {
            return only(
                    invocation.machine().get(),
                    file.sites().stream()
                            .flatMap(site -> site.machines().keySet().stream())
                            .toList());
        }
        Platform site = site(invocation, file);
        List<String> first = preferred(invocation, site);
        return site.nodes().stream()
                .sorted(Comparator.comparing(name -> !first.contains(name)))
                .toList();
    }

    /**
     * Returns the machines that have the application, or the client program, that a command needs.
     */
    private static List<String> preferred(Invocation invocation, Platform site) {
        List<String> arguments = invocation.arguments();
        if (invocation.command().equals("restore")) {
            return site.database().map(Database::on).orElse(List.of());
        } else if (invocation.command().equals("db") && DataCommands.handles(arguments)) {
            List<String> ofDatabase = site.database().map(Database::on).orElse(List.of());
            return site.valkeys().stream()
                    .filter(each -> arguments.contains(each.set()) || ofDatabase.isEmpty())
                    .map(Valkey::on)
                    .findFirst()
                    .orElse(ofDatabase);
        } else if (!invocation.command().equals("app")) {
            return List.of();
        }
        List<String> named =
                site.applications().stream()
                        .filter(each -> arguments.contains(each.name()))
                        .flatMap(each -> each.on().stream())
                        .toList();
        return named.isEmpty() ? site.applicationMachines() : named;
    }

    private static List<String> only(String machine, List<String> all) throws IOException {
        if (!all.contains(machine)) {
            throw new IOException(
                    "there is no machine '%s'; %s"
                            .formatted(machine, Suggestions.advice(machine, all)));
        }
        return List.of(machine);
    }
}
