package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertMessage;
import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.alert.ScriptEnvironment;
import io.aplomb.host.notify.UndeliveredException;
import io.aplomb.linux.Processes;
import io.aplomb.linux.UserDatabase;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Alert channel that runs scripts as Pacemaker does: all data is in the environment, with no
 * arguments and an empty standard input. A script that times out is killed together with its
 * descendants.
 */
final class ScriptAlertChannel {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptAlertChannel.class);

    /** The user as which Pacemaker runs alert scripts. */
    private static final String PACEMAKER_USER = "hacluster";

    /** The Pacemaker version reported to scripts, which check that it is at least 1.1.15. */
    private static final String VERSION = "2.1.5";

    private static final String PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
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

    /** Runs the script once. Every failure is permanent. */
    void deliver(Recipient recipient, AlertMessage message, AlertSender sender)
            throws UndeliveredException, InterruptedException {
        List<String> arguments = new ArrayList<>(switchUserCommand);
        arguments.add(recipient.path());
        ProcessBuilder builder =
                new ProcessBuilder(arguments)
                        .directory(new File("/"))
                        .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                        .redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.clear();
        environment.put("PATH", PATH);
        environment.put("APLOMB_alert_cluster", sender.cluster());
        environment.putAll(
                ScriptEnvironment.of(
                        message,
                        recipient,
                        VERSION,
                        sender.text(recipient, message),
                        sender.zone()));
        try {
            await(recipient, builder.start());
        } catch (IOException refused) {
            throw new UndeliveredException(String.valueOf(refused.getMessage()), true);
        }
    }

    private static void await(Recipient recipient, Process process)
            throws UndeliveredException, InterruptedException {
        CompletableFuture<String> output = new CompletableFuture<>();
        Thread _ =
                Thread.ofVirtual()
                        .start(() -> output.complete(readOutput(process.getInputStream())));
        try {
            if (!process.waitFor(recipient.timeoutMs(), TimeUnit.MILLISECONDS)) {
                throw new UndeliveredException(
                        "killed after " + recipient.timeoutMs() + " ms", true);
            }
            // Background processes of the script may keep its output open, so wait only briefly.
            String outputText =
                    output.completeOnTimeout("", OUTPUT_WAIT_MS, TimeUnit.MILLISECONDS)
                            .join()
                            .strip();
            if (process.exitValue() != 0) {
                throw new UndeliveredException(
                        "exit status %d%s"
                                .formatted(
                                        process.exitValue(),
                                        outputText.isEmpty() ? "" : ": " + outputText),
                        true);
            }
            if (!outputText.isEmpty()) {
                LOG.info("alert {}: {}", recipient.key(), outputText);
            }
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private static String readOutput(InputStream from) {
        try (from) {
            String text = new String(from.readNBytes(OUTPUT_BYTES), StandardCharsets.UTF_8);
            // Drain the rest, so that the script does not block on a full pipe.
            long _ = from.transferTo(OutputStream.nullOutputStream());
            return text;
        } catch (IOException killed) {
            return "";
        }
    }
}
