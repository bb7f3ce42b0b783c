package io.aplomb.platform.remote;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The installation of Aplomb and of Debian's packages on one machine. It upgrades nothing, and can
 * be repeated after an interruption. Immutable.
 *
 * <p>A machine gets Aplomb in {@code /usr/local} if it has none, or one that does not start.
 */
public record Installation(RemoteMachine machine) {
    /** The file that exists from the replacement of a program until its daemon has started. */
    static final String UNSTARTED = ProgramCopy.PREFIX + "/lib/aplomb-unstarted";

    /** If the daemon does not start, systemctl only refers to the journal. */
    private static final String START =
            "umask 022; mkdir -p /etc/aplomb; systemctl daemon-reload; systemctl reset-failed aplomb 2>/dev/null || true;"
                    + " systemctl enable --now aplomb || { journalctl -q -o cat -n 3 _SYSTEMD_UNIT=aplomb.service >&2; exit 1; };"
                    + " rm -f "
                    + UNSTARTED;

    /** Returns what it does, or nothing if the machine has everything. */
    public List<String> steps() {
        List<String> steps = new ArrayList<>();
        if (needsProgram()) {
            steps.add(programStep());
        }
        new DebianPackages(machine).step().ifPresent(steps::add);
        if (needsDaemon()) {
            steps.add(daemonStep());
        }
        return steps;
    }

    /** Fails if it cannot be done. Changes nothing. */
    public void check(Distributions distributions) throws IOException {
        if (!needsProgram()) {
            return;
        }
        Optional<String> packaged =
                machine.brokenProgram().filter(path -> !path.startsWith(ProgramCopy.PREFIX + "/"));
        if (packaged.isPresent()) {
            // A copy in /usr/local would hide every later version of the package.
            throw new IOException(
                    "%s does not start on %s; remove its package there, and repeat the command: apt-get remove aplomb"
                            .formatted(packaged.get(), machine.name()));
        } else if (!machine.has(RemoteMachine.SYSTEMD)) {
            throw new IOException(
                    "%s does not run systemd; install and start Aplomb there yourself"
                            .formatted(machine.name()));
        }
        Distribution _ = distributions.forMachine(machine.name(), machine.system());
    }

    /**
     * Carries out the steps.
     *
     * @return the directories of the empty databases that the packages have created, as {@code
     *     NODE:DIRECTORY}
     */
    public List<String> run(Distributions distributions, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (needsProgram()) {
            progress.accept("[install] " + programStep());
            ProgramCopy copy = new ProgramCopy(machine.ssh(), ProgramCopy.PREFIX);
            copy.stage(distributions.forMachine(machine.name(), machine.system()));
            machine.ssh().output(List.of("touch", UNSTARTED), Ssh.Input.NONE);
            copy.place();
        }
        List<String> created = new DebianPackages(machine).install(progress);
        if (needsDaemon()) {
            progress.accept("[install] " + daemonStep());
            machine.ssh().output(Ssh.script(START, List.of()), Ssh.Input.NONE);
        }
        return created;
    }

    private boolean needsProgram() {
        return machine.brokenProgram().isPresent()
                || (needsDaemon() && !machine.has(RemoteMachine.APLOMB));
    }

    /** An administrator may have stopped the daemon of a member on purpose. */
    private boolean needsDaemon() {
        return machine.awaitsStart() || (!machine.hasDaemon() && !machine.isMember());
    }

    private String programStep() {
        return machine.brokenProgram().isPresent()
                ? "replace the Aplomb of %s, which does not start".formatted(machine.name())
                : "install Aplomb in %s on %s".formatted(ProgramCopy.PREFIX, machine.name());
    }

    private String daemonStep() {
        return "start Aplomb on " + machine.name();
    }
}
