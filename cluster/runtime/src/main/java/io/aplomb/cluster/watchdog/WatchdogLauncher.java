package io.aplomb.cluster.watchdog;

import io.aplomb.host.process.StartupCache;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.Processes;
import io.aplomb.linux.SystemCallException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the lease watchdog as a second, minimal instance of this JVM.
 *
 * @param directory the node's state directory
 * @param build identifies the program; a running watchdog with another identity is replaced
 */
record WatchdogLauncher(Path directory, String build, WatchdogProgram program) {

    /** Identifies this program by its JVM and the files on its class path. */
    static final String THIS_BUILD = identifyBuild();

    private static final Logger LOG = LoggerFactory.getLogger(WatchdogLauncher.class);

    /**
     * Makes glibc map the compiler's blocks of 32 kB separately, and so return them when they are
     * freed (mallopt(3)). Free space inside its arenas stays resident, because it is locked.
     */
    private static final String MALLOC_SETTING = "MALLOC_MMAP_THRESHOLD_=16384";

    /**
     * Options for a small JVM: a serial collector, one compiler thread, no performance counters and
     * a small heap, which grows only with very many resources.
     */
    private static final List<String> JVM_OPTIONS =
            List.of(
                    "-Xms16m",
                    "-Xmx64m",
                    // keeps young collections at a millisecond or two
                    "-Xmn4m",
                    "-Xss512k",
                    "-XX:+UseSerialGC",
                    // selects the same class archive of the JDK as the launcher
                    "-XX:+UseCompactObjectHeaders",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:CICompilerCount=1",
                    // Periodic work would otherwise be interpreted for minutes, at twice the cost.
                    "-XX:CompileThresholdScaling=0.5",
                    // A code cache that fills up causes full collections.
                    "-XX:ReservedCodeCacheSize=32m",
                    "-XX:SweeperThreshold=50",
                    "-XX:-UsePerfData",
                    // prevents a deadlock in class loading; see build-tools/launch.sh
                    "-Djdk.virtualThreadScheduler.parallelism=32",
                    // An archive that is not relocated shares its pages with the daemon's.
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:ArchiveRelocationMode=0",
                    "-XX:+ExitOnOutOfMemoryError",

                    // for protobuf
                    "--sun-misc-unsafe-memory-access=allow",
                    "-Xlog:disable",
                    "-XX:+DisplayVMOutputToStderr",
                    "--enable-native-access=ALL-UNNAMED");

    private static String identifyBuild() {
        StringJoiner build = new StringJoiner(" ").add(Runtime.version().toString());
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            File file = new File(entry);
            build.add(entry + ":" + file.length() + ":" + file.lastModified());
        }
        return UUID.nameUUIDFromBytes(build.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns whether a hosted service is running in a process. */
    boolean isShared(WatchdogConnection process) {
        return program.shared().test(process.pid());
    }

    /** Starts a process in the namespaces of the calling thread, without waiting for it. */
    WatchdogConnection spawn() throws IOException {
        List<String> command = commandLine();
        List<String> variables = new ArrayList<>(List.of(MALLOC_SETTING));
        MachineActions.ENVIRONMENT.forEach((name, value) -> variables.add(name + '=' + value));
        int nullFd = Descriptors.openReadWrite("/dev/null");
        int pid;
        try {
            pid = Processes.spawnIsolated(command.getFirst(), command, variables, nullFd, nullFd);
        } finally {
            Descriptors.close(nullFd);
        }
        try {
            return new WatchdogConnection(directory, pid);
        } finally {
            Thread.ofPlatform().daemon().name("lease-watchdog-reaper").start(() -> reap(pid));
        }
    }

    private static void reap(int pid) {
        try {
            LOG.debug("the lease watchdog {} has exited with {}", pid, Processes.awaitStatus(pid));
        } catch (SystemCallException refused) {
            LOG.warn("cannot wait for the lease watchdog {}: {}", pid, refused.getMessage());
        }
    }

    /** Returns the executable and its arguments. */
    private List<String> commandLine() throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(Files.readSymbolicLink(Path.of("/proc/self/exe")).toString());
        arguments.addAll(JVM_OPTIONS);
        arguments.addAll(
                StartupCache.WATCHDOG.trainingOptions().orElseGet(StartupCache.WATCHDOG::options));
        arguments.add("-cp");
        arguments.add(System.getProperty("java.class.path"));
        arguments.add(program.mainClass().getName());
        arguments.add(directory.toAbsolutePath().toString());
        arguments.add(build);
        return arguments;
    }
}
