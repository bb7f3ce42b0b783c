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
    /** A new machine may be installing its updates, and then holds the lock of dpkg. */
    private static final String APT =
            ("export DEBIAN_FRONTEND=noninteractive; if [ -e %1$s ]; then dpkg --configure -a || true; fi;"
                            + " mkdir -p %1$s; for each; do touch %1$s/$each; done; sync -f %1$s;"
                            + " apt-get -q update; apt-get -q -y -o DPkg::Lock::Timeout=600"
                            + " --fix-broken --no-remove --no-install-recommends install \"$@\"; rm -r %1$s")
                    .formatted(RemoteMachine.INSTALLING);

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
        shell(APT, machine.missingPackages())
                .lines()
                .filter(line -> line.contains(" newly installed"))
                .forEach(line -> progress.accept(Applier.INDENT + line));
        return newDataDirectories();
    }

    private List<String> newDataDirectories() throws IOException, InterruptedException {
        List<String> patterns =
                RemoteMachine.DATA_DIRECTORIES.stream().filter(each -> !machine.has(each)).toList();
        return shell("for each in $*; do [ ! -d \"$each\" ] || echo \"$each\"; done", patterns)
                .lines()
                .filter(line -> line.startsWith("/"))
                .map(directory -> machine.name() + ":" + directory)
                .toList();
    }

    private String shell(String line, List<String> arguments)
            throws IOException, InterruptedException {
        return machine.ssh().output(Ssh.script(line, arguments), Ssh.Input.NONE);
    }
}
