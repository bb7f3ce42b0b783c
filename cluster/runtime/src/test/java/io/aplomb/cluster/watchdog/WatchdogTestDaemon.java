package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * Test daemon that runs in its own process, so that it can be suspended and killed. It forwards the
 * commands from standard input to a lease watchdog and prints the reports. It also accepts {@code
 * for MS POLICY}, which grants a lease starting now.
 */
final class WatchdogTestDaemon {
    private WatchdogTestDaemon() {}

    /** Runs the daemon. The only argument is the path of the watchdog's report log. */
    public static void main(String[] args) throws IOException {
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        WatchdogCommand first = WatchdogCommandCodec.read(input.readLine());
        if (!(first instanceof WatchdogCommand.Configure(LeaseWatchdogSettings settings))) {
            throw new IOException("settings come first");
        }
        LeaseWatchdog watchdog =
                LeaseWatchdog.start(
                        settings,
                        new LeaseWatchdogLog(Path.of(args[0])),
                        report -> print(WatchdogReportCodec.write(report)));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.startsWith("for ")) {
                String[] lease = line.split(" ");
                long untilNs =
                        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(lease[1]));
                watchdog.lease(untilNs, LeaseExpiryPolicy.valueOf(lease[2]));
                print("until " + untilNs);
                continue;
            }
            switch (WatchdogCommandCodec.read(line)) {
                case WatchdogCommand.Register(LeasedResource resource) ->
                        watchdog.register(resource).thenRun(() -> print("held " + resource.id()));
                case WatchdogCommand.Release(String id) -> watchdog.release(id);
                case WatchdogCommand.Configure(LeaseWatchdogSettings changed) ->
                        watchdog.configure(changed);
                case WatchdogCommand.Shutdown _ -> watchdog.close();
                default -> throw new IOException(line);
            }
        }
    }

    private static synchronized void print(String line) {
        System.out.println(line);
        System.out.flush();
    }
}
