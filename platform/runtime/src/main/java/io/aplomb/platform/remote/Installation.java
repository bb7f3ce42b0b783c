package io.aplomb.platform.remote;

import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The installation of Aplomb and of Debian's packages on one machine. It upgrades nothing, and can
 * be repeated after an interruption. Immutable.
 *
 * <p>The machine gets a copy of this computer's Aplomb, in the place of the archive's installation.
 */
public record Installation(RemoteMachine machine) {
    /** The files of Aplomb, below the prefix of an installation. */
    static final List<String> FILES =
            List.of(
                    "lib/aplomb",
                    "lib/systemd/system/aplomb.service",
                    "lib/sysusers.d/aplomb.conf");

    private static final String UNPACK =
            "umask 022; rm -rf /usr/local/lib/aplomb; tar -C /usr/local --no-same-owner -xzf -";

    /** The command appears last, so a machine that has it has everything. */
    private static final String LINK =
            "umask 022; systemd-sysusers; mkdir -p /etc/aplomb; sync -f /usr/local;"
                    + " ln -sf ../lib/aplomb/aplomb /usr/local/bin/aplomb";

    private static final String START = "systemctl daemon-reload; systemctl enable --now aplomb";

    /** Returns what it does, or nothing if the machine has everything. */
    public List<String> steps() {
        List<String> steps = new ArrayList<>();
        new DebianPackages(machine).step().ifPresent(steps::add);
        if (needsDaemon()) {
            steps.add(daemonStep());
        }
        return steps;
    }

    /** Fails if it cannot be done. Changes nothing. */
    public void check() throws IOException, InterruptedException {
        if (machine.has(RemoteMachine.APLOMB)) {
            return;
        }
        String architecture = SystemPrograms.run("uname", "-m").strip();
        if (!machine.has(RemoteMachine.SYSTEMD) || !machine.architecture().equals(architecture)) {
            throw new IOException(
                    "this computer's Aplomb needs %s and systemd, unlike %s; install Aplomb there yourself"
                            .formatted(architecture, machine.name()));
        }
        Path _ = prefix();
    }

    /**
     * Carries out the steps.
     *
     * @return the directories of the empty databases that the packages have created, as {@code
     *     NODE:DIRECTORY}
     */
    public List<String> run(Consumer<String> progress) throws IOException, InterruptedException {
        List<String> created = new DebianPackages(machine).install(progress);
        if (needsDaemon()) {
            progress.accept("[install] " + daemonStep());
            if (!machine.has(RemoteMachine.APLOMB)) {
                send(prefix(), machine.ssh(), Ssh.script(UNPACK, List.of()));
                shell(LINK, List.of(), Ssh.Input.NONE);
            }
            shell(START, List.of(), Ssh.Input.NONE);
        }
        return created;
    }

    /** An administrator may have stopped the daemon of a member on purpose. */
    private boolean needsDaemon() {
        return !machine.hasDaemon() && !machine.isMember();
    }

    private String daemonStep() {
        return machine.has(RemoteMachine.APLOMB)
                ? "start Aplomb on " + machine.name()
                : "install Aplomb in /usr/local on %s, and start it".formatted(machine.name());
    }

    /**
     * Returns the command that writes the archive of an installation. The local modes depend on a
     * user's umask. On a machine, every account must be able to read the files, and only root to
     * change them.
     */
    static List<String> packCommand(Path prefix) {
        List<String> command = new ArrayList<>(List.of("tar", "-C", prefix.toString()));
        command.addAll(List.of("--mode=u=rwX,go=rX,a-st", "-I", "gzip -1", "-cf", "-"));
        command.addAll(FILES);
        return command;
    }

    /** Runs a command on a machine, with the archive of an installation as its input. */
    static void send(Path prefix, Ssh ssh, List<String> command)
            throws IOException, InterruptedException {
        Process tar =
                new ProcessBuilder(packCommand(prefix))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try {
            ssh.output(command, out -> tar.getInputStream().transferTo(out));
            if (tar.waitFor() != 0) {
                throw new IOException("cannot read all of Aplomb's files in " + prefix);
            }
        } finally {
            tar.destroy();
        }
    }

    private String shell(String line, List<String> arguments, Ssh.Input input)
            throws IOException, InterruptedException {
        return machine.ssh().output(Ssh.script(line, arguments), input);
    }

    /** Returns the installation that runs this command, or the one that its sources have built. */
    static Path prefix() throws IOException {
        Path launcher = Path.of(System.getProperty("aplomb.program", "aplomb")).toAbsolutePath();
        Path home = Objects.requireNonNull(launcher.getParent());
        return Stream.of("../..", "packaging/target/tree")
                .map(each -> home.resolve(each).normalize())
                .filter(each -> FILES.stream().map(each::resolve).allMatch(Files::exists))
                .findFirst()
                .orElseThrow(
                        () ->
                                new IOException(
                                        "there is no package to install; build it in %s: ./mvnw -Pdist package"
                                                .formatted(home)));
    }
}
