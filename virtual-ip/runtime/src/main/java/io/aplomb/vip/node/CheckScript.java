package io.aplomb.vip.node;

import io.aplomb.vip.model.TrackScript;
import io.aplomb.vip.vrrp.track.RiseFall;
import io.aplomb.vip.vrrp.track.TrackStatus;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loop that runs one {@code vrrp_script} periodically on its own virtual thread until interrupted.
 * A run that exceeds its timeout is killed and counts as failed. Each run starts one interval after
 * the start of the previous one, or immediately if that time has passed.
 */
final class CheckScript implements Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(CheckScript.class);

    private final TrackScript script;
    private final ScriptRunner runner;
    private final RiseFall result;
    private final Consumer<TrackStatus> listener;

    /**
     * Creates the loop without starting it.
     *
     * @param known the script's status before a reload, which applies until results change it, or
     *     {@link TrackStatus#UNKNOWN}
     * @param listener notified of each change on this check's thread
     */
    CheckScript(
            TrackScript script,
            ScriptRunner runner,
            TrackStatus known,
            Consumer<TrackStatus> listener) {
        this.script = script;
        this.runner = runner;
        this.result =
                known.equals(TrackStatus.UNKNOWN)
                        ? new RiseFall(script.rise(), script.fall(), script.initiallyFailed())
                        : RiseFall.resumed(script.rise(), script.fall(), known);
        this.listener = listener;
    }

    @Override
    public void run() {
        if (!result.status().equals(TrackStatus.UNKNOWN)) {
            listener.accept(result.status());
        }
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long startNs = System.nanoTime();
                ScriptRunner.Outcome outcome = runner.run(script.script(), script.timeoutNs());
                if (result.report(outcome.isSuccess())) {
                    LOG.info(
                            "script {} {}: {}",
                            script.name(),
                            outcome.isSuccess() ? "succeeds now" : "fails now",
                            outcome.text());
                    listener.accept(result.status());
                }
                long remainingNs = script.intervalNs() - (System.nanoTime() - startNs);
                TimeUnit.NANOSECONDS.sleep(Math.max(0, remainingNs));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
