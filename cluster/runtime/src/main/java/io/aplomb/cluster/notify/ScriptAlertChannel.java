package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.alert.ScriptEnvironment;
import io.aplomb.host.notify.UndeliveredException;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.Processes;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Alert channel that runs scripts as Pacemaker does: all data is in the environment, with no
 * arguments and an empty standard input. A script that times out is killed together with its
 * descendants.
 */
final class ScriptAlertChannel {

    /** The user as which Pacemaker runs alert scripts. */
    private static final String PACEMAKER_USER = "hacluster";

    /** The Pacemaker version reported to scripts, which check that it is at least 1.1.15. */
    private static final String VERSION = "2.1.5";

    private static final int OUTPUT_BYTES = 2048;
    private static final long OUTPUT_WAIT_MS = 200;

    private final List<String> switchUserCommand;

    /**
     * Creates a channel that runs scripts as Pacemaker's user if it exists, and otherwise as the
     * current user.
     */
    ScriptAlertChannel() {
        this(UserDatabase.user(PACEMAKER_USER));
    }

    /**
     * Creates a channel.
     *
     * @param user the user to run scripts as, or empty for the current user
     */
    ScriptAlertChannel(Optional<UserDatabase.User> user) {
        boolean other = user.isPresent() && Processes.getuid() == 0;
        // setpriv(1) replaces itself with the script, so no intermediate process remains.
        this.switchUserCommand =
                other
                        ? List.of(
                                "setpriv",
                                "--reuid=" + user.get().id(),
                                "--regid=" + user.get().group(),
                                "--init-groups",
                                "--")
                        : List.of();
    }

    /** Runs the script once, and returns its output. Every failure is permanent. */
    String deliver(Recipient recipient, AlertMessage message, AlertSender sender)
            throws UndeliveredException, InterruptedException {
        List<String> arguments = new ArrayList<>(switchUserCommand);
        arguments.add(recipient.path());
        Map<String, String> environment = new HashMap<>();
        environment.put("PATH", SystemPrograms.SEARCH_PATH);
        environment.put("APLOMB_alert_cluster", sender.cluster());
        environment.putAll(
                ScriptEnvironment.of(
                        message,
                        recipient,
                        VERSION,
                        sender.text(recipient, message),
                        sender.zone()));
        ProcessRunner.Result result;
        try {
            result =
                    new ProcessRunner(arguments)
                            .directory("/")
                            .environment(environment)
                            .captureMerged(OUTPUT_BYTES)
                            .drainMs(OUTPUT_WAIT_MS)
                            .run(recipient.timeoutMs(), TimeUnit.MILLISECONDS);
        } catch (IOException refused) {
            throw new UndeliveredException(String.valueOf(refused.getMessage()), true);
        }
        if (result.timedOut()) {
            throw new UndeliveredException("killed after " + recipient.timeoutMs() + " ms", true);
        }
        String output = result.output().strip();
        if (result.status() != 0) {
            throw new UndeliveredException(
                    "exit status " + result.status() + (output.isEmpty() ? "" : ": " + output),
                    true);
        }
        return output;
    }
}
