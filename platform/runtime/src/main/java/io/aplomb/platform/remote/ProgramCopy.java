package io.aplomb.platform.remote;

import java.io.IOException;
import java.util.List;

/**
 * The copy of a packaged Aplomb to a machine. It is compared and tried in a directory of its own,
 * before it replaces any file. Each step can be repeated after an interruption. Immutable.
 *
 * @param prefix the prefix of the installation on the machine
 */
record ProgramCopy(Ssh ssh, String prefix) {
    /** The usual {@link #prefix}. */
    static final String PREFIX = "/usr/local";

    /** The directory in which the new files are checked, below the prefix. */
    private static final String STAGE = "lib/aplomb-upgrade";

    private static final String UNPACK =
            ("umask 022; cd \"$1\"; rm -rf %1$s; mkdir -p %1$s; cd %1$s;"
                            + " tar --no-same-owner -xzf -; echo; %2$s")
                    .formatted(STAGE, Distribution.CHECKSUM);

    /** A JVM that crashes writes its report to standard output, and a file where it runs. */
    private static final String TRY =
            ("cd \"$1/%s\"; ulimit -c 0; output=$(lib/aplomb/aplomb --version 2>&1) && exit; code=$?;"
                            + " cd \"$1\"; rm -r %1$s; printf %%s \"$output\" | grep '[a-z]' | head -n 3 >&2; exit $code")
                    .formatted(STAGE);

    /** The command appears last, so a new machine that has it has everything. */
    private static final String PLACE =
            ("umask 022; cd \"$1\"; mkdir -p bin lib/systemd/system lib/sysusers.d; sync -f lib;"
                            + " [ ! -e lib/aplomb ] || mv lib/aplomb %1$s/former;"
                            + " for each in %2$s; do mv -T %1$s/$each $each; done; sync -f lib; rm -r %1$s;"
                            + " systemd-sysusers; [ -L bin/aplomb ] || ln -sf ../lib/aplomb/aplomb bin/aplomb")
                    .formatted(STAGE, String.join(" ", PackagedFiles.NAMES));

    /**
     * Sends the files, and runs them once.
     *
     * @throws IOException if they do not arrive whole, or do not start
     */
    void stage(Distribution distribution) throws IOException, InterruptedException {
        String output = ssh.output(script(UNPACK), distribution.files()::writeTo);
        if (output.lines().noneMatch(distribution.checksum()::equals)) {
            throw new IOException(
                    "the copy of Aplomb in %s/%s on %s is damaged; repeat the command"
                            .formatted(prefix, STAGE, ssh.machine()));
        }
        try {
            ssh.output(script(TRY), Ssh.Input.NONE);
        } catch (IOException failed) {
            throw new IOException(
                    "the new Aplomb does not run on %s, and was not installed: %s"
                            .formatted(ssh.machine(), failed.getMessage()),
                    failed);
        }
    }

    /** Puts the files of {@link #stage} in the place of any former ones. */
    void place() throws IOException, InterruptedException {
        ssh.output(script(PLACE), Ssh.Input.NONE);
    }

    private List<String> script(String line) {
        return Ssh.script(line, List.of(prefix));
    }
}
