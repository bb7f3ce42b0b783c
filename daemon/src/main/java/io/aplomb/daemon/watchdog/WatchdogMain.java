package io.aplomb.daemon.watchdog;

import io.aplomb.cluster.watchdog.LeaseWatchdogProcess;
import java.io.IOException;

/** Main class of the watchdog process, which holds the node's lease, the virtual IPs, or both. */
final class WatchdogMain {
    private WatchdogMain() {}

    static void main(String[] arguments) throws IOException, InterruptedException {
        LeaseWatchdogProcess.run(arguments, new VrrpEndpoint());
    }
}
