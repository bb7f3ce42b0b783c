package io.aplomb.platform.remote;

import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The replacement of Aplomb by this computer's, on one machine after the other. Each new daemon
 * adopts the running services. It uses only a shell and the exit code of {@code aplomb status}, so
 * the machines can have any version. It can be repeated after an interruption. Immutable.
 *
 * @param source the prefix of this computer's installation
 * @param prefix the prefix of the installation on each machine
 * @param limit the time for which it waits until a machine reports no problem
 * @param pauseMs the time between two requests for the status
 */
public record RollingUpgrade(Path source, String prefix, Duration limit, long pauseMs) {
    /** The name of the confirmation that accepts the status WARNING. */
    public static final String PROBLEMS = "problems";

    /** A new daemon replaces the data plane after its start, so one good status is not enough. */
    private static final int STABLE_CHECKS = 5;

    /** The directory in which the new files are checked, below the prefix. */
    private static final String STAGE = "lib/aplomb-upgrade";

    /** The file that exists from the first change until the new daemon is known to work. */
    private static final String UNFINISHED = "lib/aplomb-unfinished";

    /** Two builds can have the same version, so their files are compared. */
    private static final String DESCRIBE =
            ("cd \"$1\"; echo; echo \"version $(lib/aplomb/aplomb --version)\";"
                            + " echo \"checksum $(find %s -type f -exec sha256sum {} + | LC_ALL=C sort | sha256sum)\";"
                            + " echo \"architecture $(uname -m)\"; [ ! -L bin/aplomb ] || echo linked;"
                            + " [ ! -e %s ] || echo unfinished")
                    .formatted(String.join(" ", Installation.FILES), UNFINISHED);

    private static final String UNPACK =
            "umask 022; rm -rf \"$1\"; mkdir \"$1\"; tar -C \"$1\" --no-same-owner -xzf -";

    private static final String SWITCH =
            ("cd \"$1\"; touch %2$s; sync -f lib; [ ! -e lib/aplomb ] || mv lib/aplomb %1$s/former;"
                            + " for each in %3$s; do mv -T %1$s/$each $each; done; sync -f lib; rm -r %1$s;"
                            + " systemd-sysusers; systemctl daemon-reload; systemctl restart aplomb")
                    .formatted(STAGE, UNFINISHED, String.join(" ", Installation.FILES));

    private static final String STATUS =
            "cd /; code=0; \"$1/bin/aplomb\" status 2>&1 || code=$?; printf %s $code";

    /**
     * The upgrade of one machine.
     *
     * @param version the output of {@code aplomb --version} there
     * @param unfinished whether an earlier upgrade has stopped at this machine
     */
    public record Turn(Ssh ssh, String version, boolean unfinished) {
        /** Returns its line in the plan. */
        public String description() {
            return ssh.machine()
                    + (unfinished ? ", whose upgrade is unfinished" : ", which has " + version);
        }
    }

    /** The output of {@link #DESCRIBE}. */
    private record Description(List<String> lines) {
        String value(String key) {
            return RemoteMachine.value(lines, key + " ");
        }

        boolean hasSameFiles(Description other) {
            return value("checksum").equals(other.value("checksum"));
        }
    }

    /** Returns the upgrade of what {@link Installation} installs. */
    public static RollingUpgrade ofThisComputer() throws IOException {
        return new RollingUpgrade(
                Installation.prefix(), "/usr/local", Duration.ofMinutes(2), 1_000);
    }

    /** Returns the output of {@code aplomb --version} that the machines will have. */
    public String version() throws IOException, InterruptedException {
        return SystemPrograms.run(source + "/lib/aplomb/aplomb", "--version").strip();
    }

    /**
     * Returns the turns of the machines that have other files, with an unfinished one first.
     * Changes nothing.
     *
     * @throws IOException if any machine cannot be reached or upgraded
     */
    public List<Turn> plan(List<Ssh> machines) throws IOException, InterruptedException {
        Description wanted = describeSource();
        List<Turn> turns = new ArrayList<>();
        for (Ssh ssh : machines) {
            Description found = describe(ssh, prefix);
            if (!found.lines().contains("linked")) {
                throw new IOException(
                        """
                        %s has no Aplomb in %s
                          if it is a new machine: aplomb apply
                          if the machines have the package: aplomb maintain -- sh -c 'apt-get update && apt-get -y install aplomb'"""
                                .formatted(ssh.machine(), prefix));
            } else if (!found.value("architecture").equals(wanted.value("architecture"))) {
                throw new IOException(
                        "this computer's Aplomb needs %s, unlike %s; upgrade Aplomb there yourself"
                                .formatted(wanted.value("architecture"), ssh.machine()));
            }
            boolean unfinished = found.lines().contains("unfinished");
            if (unfinished || !found.hasSameFiles(wanted)) {
                turns.add(new Turn(ssh, found.value("version"), unfinished));
            }
        }
        turns.sort(Comparator.comparing(turn -> !turn.unfinished()));
        return turns;
    }

    /**
     * Performs the turns, and stops at the first that fails.
     *
     * @param despiteProblems whether the status WARNING is good enough
     */
    public void run(List<Turn> turns, boolean despiteProblems, Consumer<String> progress)
            throws IOException, InterruptedException {
        Description wanted = describeSource();
        for (Turn turn : turns) {
            Ssh ssh = turn.ssh();
            String label =
                    "[%d/%d] %s: ".formatted(turns.indexOf(turn) + 1, turns.size(), ssh.machine());
            try {
                progress.accept(label + "copy Aplomb");
                stage(ssh, wanted);
                // An unfinished upgrade may be the cause of the problem.
                Optional<String> problem =
                        turn.unfinished() ? Optional.empty() : problem(ssh, despiteProblems);
                if (problem.isPresent()) {
                    throw new IOException(
                            "it was not changed, because of its status:\n" + problem.get());
                }
                progress.accept(label + "restart the daemon, and check the status");
                shell(ssh, SWITCH, prefix);
                awaitStatus(ssh, despiteProblems);
                shell(ssh, "rm \"$1\"", prefix + "/" + UNFINISHED);
            } catch (IOException failed) {
                throw new IOException(
                        """
                        the upgrade has stopped at %s: %s
                          to continue, repeat the command; to go back, run it with the earlier Aplomb"""
                                .formatted(ssh.machine(), failed.getMessage()),
                        failed);
            }
        }
    }

    private void stage(Ssh ssh, Description wanted) throws IOException, InterruptedException {
        String stage = prefix + "/" + STAGE;
        Installation.send(source, ssh, Ssh.script(UNPACK, List.of(stage)));
        Description copy = describe(ssh, stage);
        if (!copy.hasSameFiles(wanted) || copy.value("version").isEmpty()) {
            throw new IOException("the copy in %s is damaged, or does not run".formatted(stage));
        }
    }

    private void awaitStatus(Ssh ssh, boolean despiteProblems)
            throws IOException, InterruptedException {
        Poll poll = new Poll(limit, pauseMs);
        for (int good = 0; good < STABLE_CHECKS; ) {
            boolean inTime = poll.pause();
            Optional<String> problem = problem(ssh, despiteProblems);
            if (problem.isPresent() && !inTime) {
                throw new IOException(
                        "%d s after the restart, its status is:\n%s"
                                .formatted(limit.toSeconds(), problem.get()));
            }
            good = problem.isPresent() ? 0 : good + 1;
        }
    }

    private Optional<String> problem(Ssh ssh, boolean despiteProblems)
            throws IOException, InterruptedException {
        String output = shell(ssh, STATUS, prefix);
        int lastLine = output.lastIndexOf('\n') + 1;
        String status = output.substring(0, lastLine).strip();
        String code = output.substring(lastLine);
        // Java also exits with 1 if it cannot start.
        boolean warning = code.equals("1") && status.contains("WARNING: ");
        if (code.equals("0") || (warning && despiteProblems)) {
            return Optional.empty();
        }
        return Optional.of(
                warning ? status + "\n  to accept that, add: --confirm " + PROBLEMS : status);
    }

    private Description describeSource() throws IOException, InterruptedException {
        List<String> command = Ssh.script(DESCRIBE, List.of(source.toString()));
        return new Description(SystemPrograms.run(command.toArray(String[]::new)).lines().toList());
    }

    private static Description describe(Ssh ssh, String directory)
            throws IOException, InterruptedException {
        return new Description(shell(ssh, DESCRIBE, directory).lines().toList());
    }

    private static String shell(Ssh ssh, String line, String argument)
            throws IOException, InterruptedException {
        return ssh.output(Ssh.script(line, List.of(argument)), Ssh.Input.NONE);
    }
}
