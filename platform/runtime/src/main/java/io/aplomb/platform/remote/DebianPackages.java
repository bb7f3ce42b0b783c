package io.aplomb.platform.remote;

import io.aplomb.platform.apply.Applier;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The installation of the Debian packages that one machine lacks. It upgrades nothing, and can be
 * repeated after an interruption. Immutable.
 */
record DebianPackages(RemoteMachine machine) {
    /** Returns what it does, unless the machine has everything. */
    Optional<String> step() {
        List<String> names = machine.missingPackages();
        // Without apt, the plan names what is missing.
        if (!machine.has(RemoteMachine.APT)
                || (names.isEmpty() && !machine.has(RemoteMachine.INSTALLING))) {
            return Optional.empty();
        }
        return Optional.of(
                names.isEmpty()
                        ? "finish the installation of packages on " + machine.name()
                        : "install %s on %s".formatted(String.join(", ", names), machine.name()));
    }

    /** Returns what apt would install, without changing the machine. */
    Apt.Offer offer() throws IOException, InterruptedException {
        return step().isEmpty()
                ? Apt.Offer.NONE
                : new Apt(machine.ssh()).offer(machine.missingPackages());
    }

    /**
     * Carries out the step, if there is one.
     *
     * @return the directories of the empty databases that the packages have created, as {@code
     *     NODE:DIRECTORY}
     */
    List<String> install(Consumer<String> progress) throws IOException, InterruptedException {
        Optional<String> step = step();
        if (step.isEmpty()) {
            return List.of();
        }
        progress.accept("[install] " + step.get());
        new Apt(machine.ssh())
                .install(machine.missingPackages()).stream()
                        .filter(line -> line.contains(" newly installed"))
                        .forEach(line -> progress.accept(Applier.INDENT + line));
        return newDataDirectories();
    }

    private List<String> newDataDirectories() throws IOException, InterruptedException {
        List<String> patterns =
                RemoteMachine.DATA_DIRECTORIES.stream().filter(each -> !machine.has(each)).toList();
        String script = "for each in $*; do [ ! -d \"$each\" ] || echo \"$each\"; done";
        return machine.ssh()
                .output(Ssh.script(script, patterns), Ssh.Input.NONE)
                .lines()
                .filter(line -> line.startsWith("/"))
                .map(directory -> machine.name() + ":" + directory)
                .toList();
    }
}
