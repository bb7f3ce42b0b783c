package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.controller.LapsePolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Test daemon that runs in its own process, so that it can be suspended and killed. It forwards the commands from standard input to a lease watchdog and prints the reports. It also accepts {@code for MS POLICY}, which grants a lease starting now. */
final class GuardedDaemon {
    private GuardedDaemon() {}

    /** Runs the daemon. The only argument is the path of the watchdog's report log. */
    public static void main(String[] words) throws IOException {
        BufferedReader input =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        GuardOrder first = OrderText.read(input.readLine());
        if (!(first instanceof GuardOrder.Configure(GuardSettings settings))) {
            throw new IOException("settings come first");
        }
        Guard guard =
                Guard.start(
                        settings,
                        new GuardDiary(Path.of(words[0])),
                        report -> print(ReportText.write(report)));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if (line.startsWith("for ")) {
                String[] lease = line.split(" ");
                long untilNs =
                        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(lease[1]));
                guard.lease(untilNs, LapsePolicy.valueOf(lease[2]));
                print("until " + untilNs);
                continue;
            }
            switch (OrderText.read(line)) {
                case GuardOrder.Keep(Hold hold) ->
                        guard.hold(hold).thenRun(() -> print("held " + hold.id()));
                case GuardOrder.Release(String id) -> guard.release(id);
                case GuardOrder.Configure(GuardSettings changed) -> guard.configure(changed);
                case GuardOrder.Done _ -> guard.close();
                default -> throw new IOException(line);
            }
        }
    }

    private static synchronized void print(String line) {
        System.out.println(line);
        System.out.flush();
    }
}
