package io.aplomb.cluster.watchdog;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.linux.Poller;
import io.aplomb.linux.SystemCallException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Warms up the code that handles an expired lease by running it once at startup. The classes are
 * then in memory even if the disk hangs, and the first real use is fast.
 */
final class WatchdogWarmup {

    private static final long TIMEOUT_MS = 5_000;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** An unused address from a documentation range (RFC 5737). */
    private static final String UNUSED_ADDRESS = "192.0.2.255";

    private static final int ITERATIONS = 20;

    private WatchdogWarmup() {}

    static void run(NetworkRemover removals, StepRunner runner, Poller poller)
            throws SystemCallException {
        IpAddress unused = Check.present(IpAddress.parse(UNUSED_ADDRESS), UNUSED_ADDRESS);
        LeasedResource.Address address = new LeasedResource.Address(unused, "");
        StopStep command = new StopStep.Command(List.of("/bin/true"), Map.of(), TIMEOUT_MS);
        StopStep kill = new StopStep.Kill(new StopStep.PidFile("/nonexistent/pid"), 1, TIMEOUT_MS);
        LeasedResource resource =
                new LeasedResource(
                        "warmup",
                        Set.of(),
                        List.of(address),
                        List.of(command, kill),
                        List.of(),
                        List.of(new StopStep.Marked("warmup=", "of=nothing")));
        for (int i = 0; i < ITERATIONS; i++) {
            decide(resource);
            removals.remove(resource.removals());
            boolean _ = runner.kill(resource.processes());
        }
        runner.start(0, command, 0, rc -> new WatchdogEvent.StepEnded(0, rc));
        runner.start(1, kill, 0, rc -> new WatchdogEvent.StepEnded(1, rc));
        int ends = 0;
        for (int i = 0; i < TIMEOUT_MS && ends < 2; i++) {
            List<Integer> ready = poller.await(runner.descriptors(), POLL_NS);
            ends += runner.collect(ready, Long.MAX_VALUE - 1).size();
        }
        runner.abort(0);
    }

    private static void decide(LeasedResource resource) {
        LeaseWatchdogCore core = new LeaseWatchdogCore();
        List<WatchdogCommand> commands =
                List.of(
                        new WatchdogCommand.Configure(LeaseWatchdogSettings.DEFAULT),
                        new WatchdogCommand.Lease(1, LeaseExpiryPolicy.STOP),
                        new WatchdogCommand.Register(resource),
                        new WatchdogCommand.Mark(1));
        for (WatchdogCommand watchdogCommand : commands) {
            var _ =
                    core.on(
                            new WatchdogEvent.CommandReceived(
                                    WatchdogCommandCodec.read(
                                            WatchdogCommandCodec.write(watchdogCommand))),
                            0);
        }
        for (WatchdogEffect effect : core.on(new WatchdogEvent.Tick(), 2)) {
            if (effect instanceof WatchdogEffect.Report(WatchdogReport report)) {
                var _ = WatchdogReportCodec.read(WatchdogReportCodec.write(report));
            }
        }
        var _ = core.on(new WatchdogEvent.Removed(resource.id(), true), 2);
        var _ = core.on(new WatchdogEvent.StepEnded(0, 0), 2);
    }
}
