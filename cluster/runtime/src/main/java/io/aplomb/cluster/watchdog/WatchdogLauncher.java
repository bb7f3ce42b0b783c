package io.aplomb.cluster.watchdog;

import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Command line that starts the lease watchdog as a second, minimal instance of this JVM. */
final class WatchdogLauncher {

    /** Environment of the watchdog and of the self-fencing programs that it runs. */
    static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL", "C.UTF-8");

    private static final String AOT_CACHE_OPTION = "-XX:AOTCache=";

    /**
     * Options for a small JVM: a serial collector, one compiler thread, no performance counters and
     * a heap that is never filled. The heap starts at 16 MB, because the JVM exits if the objects
     * of an AOT cache do not fit.
     */
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-Xms16m",
                    "-Xmx16m",
                    "-Xss512k",
                    "-XX:+UseSerialGC",
                    // must match the launcher, or its AOT cache is incompatible
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:CICompilerCount=1",
                    "-XX:ReservedCodeCacheSize=8m",
                    "-XX:-UsePerfData",
                    "-XX:+ExitOnOutOfMemoryError",
                    // Standard output is reserved for reports.
                    "-Xlog:disable",
                    "-XX:+DisplayVMOutputToStderr",
                    "--enable-native-access=ALL-UNNAMED");

    private WatchdogLauncher() {}

    /** Returns the executable and its arguments. */
    static List<String> commandLine(LeaseWatchdogLog reportLog) throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(Files.readSymbolicLink(Path.of("/proc/self/exe")).toString());
        arguments.addAll(JVM_OPTIONS);
        ProcessTable.find((int) ProcessHandle.current().pid())
                .map(RunningProcess::commandLine)
                .orElse(List.of())
                .stream()
                .filter(argument -> argument.startsWith(AOT_CACHE_OPTION))
                .findFirst()
                .ifPresent(
                        cache ->
                                arguments.addAll(List.of(cache, "-Xlog:aot=off", "-Xlog:cds=off")));
        arguments.add("-cp");
        arguments.add(System.getProperty("java.class.path"));
        arguments.add(LeaseWatchdogProcess.class.getName());
        arguments.add(reportLog.file().toAbsolutePath().toString());
        return arguments;
    }
}
