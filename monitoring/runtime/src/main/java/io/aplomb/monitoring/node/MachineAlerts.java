package io.aplomb.monitoring.node;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import io.aplomb.monitoring.watch.Effect;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Built-in alerts that act on this machine, according to the monitor's exit status. */
final class MachineAlerts {
    static final String HEALTH = "health.alert";
    static final String SHUTDOWN = "shutdown.alert";

    private static final Logger LOG = LoggerFactory.getLogger(MachineAlerts.class);

    /** The service manager stops the daemon in order, which hands over addresses and resources. */
    private static final List<String> POWER_OFF = List.of("shutdown", "-h", "now");

    private static final long SHUTDOWN_TIMEOUT_MS = 300_000;

    private MachineAlerts() {}

    /** Returns the error in the arguments of {@value #HEALTH}, or an empty string. */
    static String healthProblem(List<String> arguments) {
        return arguments.isEmpty() || arguments.equals(List.of("red"))
                ? ""
                : "the only argument is 'red', which makes exit status 1 red too";
    }

    /** Sets the node attribute {@code #health-GROUP-SERVICE} to green, yellow or red. */
    static void setHealth(Effect.RunAlert alert, NodeAttributes attributes)
            throws IOException, InterruptedException {
        if (!isResult(alert)) {
            return;
        }
        int exit = exitStatus(alert);
        // Any other status means that the monitor could not run, which is no reason to stop.
        boolean red =
                exit == Level.FAILED.exitStatus()
                        || (exit == Level.DEGRADED.exitStatus()
                                && alert.alert().arguments().contains("red"));
        String failing = red ? "red" : "yellow";
        attributes.set(
                "#health-%s-%s".formatted(alert.service().group(), alert.service().service()),
                exit == 0 ? "green" : failing);
    }

    /** Shuts the machine down if the device has failed. The arguments replace the command. */
    static void shutDown(Effect.RunAlert alert) throws IOException, InterruptedException {
        if (!alert.kind().equals("failure") || exitStatus(alert) != Level.FAILED.exitStatus()) {
            return;
        }
        List<String> arguments = alert.alert().arguments();
        LOG.error("shutting down this machine: {}", ServiceAlertMessages.summary(alert));
        ProcessRunner.Result result =
                MonScript.run(
                        arguments.isEmpty() ? POWER_OFF : arguments,
                        alert.environment(),
                        "",
                        SHUTDOWN_TIMEOUT_MS);
        if (result.status() != 0) {
            throw new IOException(result.output().strip());
        }
    }

    /** Returns false for tests and acknowledgements, and for traps, which anyone may forge. */
    private static boolean isResult(Effect.RunAlert alert) {
        return alert.kind().equals("failure") || alert.kind().equals("up");
    }

    private static int exitStatus(Effect.RunAlert alert) {
        return Integer.parseInt(alert.environment().getOrDefault("MON_RETVAL", "0"));
    }
}
