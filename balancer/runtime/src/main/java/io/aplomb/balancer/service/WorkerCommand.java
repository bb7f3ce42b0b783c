package io.aplomb.balancer.service;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.engine.HeapTrimmer;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.host.events.EventDirectory;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.process.StartupCache;
import io.aplomb.linux.Landlock;
import io.aplomb.linux.PathTrustCheck;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The command that starts a data plane process from this process's program and Java runtime. */
final class WorkerCommand {
    /** The identity of the program that this process runs. */
    static final String OWN_BUILD = buildOnDisk();

    /** The launcher's options for {@code aplomb proxy} (build-tools/launch.sh). */
    private static final List<String> COLLECTOR =
            List.of(
                    "-XX:+UseG1GC",
                    "-XX:G1HeapRegionSize=1m",
                    "-XX:MaxGCPauseMillis=5",
                    "-XX:GCTimeRatio=4",
                    "-XX:NewSize=8m",
                    "-XX:+UnlockExperimentalVMOptions",
                    "-XX:G1ExpandByPercentOfAvailable=0",
                    "-XX:MaxHeapFreeRatio=50",
                    "-XX:InitiatingHeapOccupancyPercent=60",
                    HeapTrimmer.OPTION);

    /** The launcher's {@code proxy_options}, which apply with any collector. */
    private static final List<String> TUNING =
            List.of(
                    "-XX:CompileCommand=quiet",
                    "-XX:CompileCommand=CompileThresholdScaling,j*.*,5.0",
                    "-XX:TrimNativeHeapInterval=2000",
                    "-Djdk.pollerMode=1",
                    "-XX:+UnlockDiagnosticVMOptions",
                    "-XX:AsyncDeflationInterval=0");

    private static final List<String> REQUIRED =
            List.of(
                    "--enable-native-access=ALL-UNNAMED",
                    "--sun-misc-unsafe-memory-access=allow",
                    "-XX:-UsePerfData");

    /**
     * The options of a daemon that also suit its data plane, unlike its collector or startup cache.
     */
    private static final Pattern SHARED_OPTION =
            Pattern.compile(
                    "-D(?!jdk.internal.foreign)|-Xlog|-XX:(.UseCompactObjectHeaders|CompileCommand="
                            + "|.UnlockDiagnosticVMOptions|ArchiveRelocationMode=)");

    private static final Pattern COLLECTOR_CHOICE = Pattern.compile("\\+Use\\w+GC");
    private static final Set<String> END_OF_OPTIONS = Set.of("-jar", "-cp", "-classpath");

    /** The options that name a cache to read or, in a training run, to write. */
    private static final String AOT_OPTIONS = "-XX:AOTCache";

    /** The occasion on which a process starts, which determines its JVM options. */
    enum Launch {
        /** Under {@code aplomb proxy}, which has the right options and name itself. */
        STAND_ALONE,
        /** Under the daemon. */
        HOSTED
    }

    private WorkerCommand() {}

    /** Returns why no data plane process can be started on this machine; empty if one can. */
    static Optional<String> obstacle() {
        if (!Epoll.isAvailable()) {
            return Optional.of("a data plane process needs Netty's epoll library");
        }
        return Processes.canSpawnIsolated()
                ? Optional.empty()
                : Optional.of("a data plane process needs glibc 2.34");
    }

    /** Returns the identity of the program that a new process would run. */
    static String buildOnDisk() {
        try {
            // The time of the last status change, unlike the modification time, cannot be set.
            return ProgramVersion.number()
                    + " "
                    + new TreeMap<>(
                            Files.readAttributes(classPath().getFirst(), "unix:ctime,size"));
        } catch (IOException missing) {
            return "";
        }
    }

    /**
     * Returns the arguments.
     *
     * @param temporary the directory in which the process unpacks native libraries
     * @throws IOException if the data plane's user may have replaced the program
     */
    static List<String> arguments(Deployment deployment, Launch launch, Path temporary)
            throws IOException {
        Optional<PathTrustCheck> check = Preparation.trustCheck(deployment.confinement().uid());
        if (check.isPresent() && !buildOnDisk().equals(OWN_BUILD)) {
            var _ = check.get().resolve(classPath().getFirst());
        }
        List<String> command = new ArrayList<>(List.of(java().toString()));
        command.addAll(
                switch (launch) {
                    case STAND_ALONE ->
                            Stream.concat(
                                            ownOptions().stream(),
                                            StartupCache.PROXY.options().stream())
                                    .toList();
                    case HOSTED -> daemonOptions(deployment);
                });
        command.addAll(REQUIRED);
        if (launch == Launch.STAND_ALONE) {
            command.add("-D%s=%s".formatted(Worker.MASTER_PROPERTY, ProcessHandle.current().pid()));
        }
        command.add("-Djava.io.tmpdir=" + temporary);
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Worker.class.getName()));
        return List.copyOf(command);
    }

    private static List<String> daemonOptions(Deployment deployment) {
        List<String> options = new ArrayList<>(List.of("-Xms16m"));
        ownOptions().stream()
                .filter(each -> SHARED_OPTION.matcher(each).lookingAt())
                .forEach(options::add);
        options.addAll(TUNING);
        options.addAll(StartupCache.PROXY.options());
        String extra = deployment.setup().environment().getOrDefault("APLOMB_JAVA_OPTS", "");
        if (!COLLECTOR_CHOICE.matcher(extra).find()) {
            options.addAll(COLLECTOR);
        }
        Stream.of(extra.split("\\s+"))
                .filter(each -> !each.isEmpty() && !each.startsWith(AOT_OPTIONS))
                .forEach(options::add);
        options.add("-Daplomb.name=" + deployment.kind().processName());
        return options;
    }

    /** Returns the JVM options of this process, except those of its startup cache. */
    static List<String> ownOptions() {
        return ProcessTable.find(Math.toIntExact(ProcessHandle.current().pid())).stream()
                .flatMap(self -> self.commandLine().stream().skip(1))
                .takeWhile(each -> each.startsWith("-") && !END_OF_OPTIONS.contains(each))
                .filter(each -> !each.startsWith(AOT_OPTIONS))
                .toList();
    }

    /** Returns the file access that the JVM needs to start, and to record events. */
    static List<Landlock.Rule> rules(Setup setup, Path temporary) throws IOException {
        List<Path> read = new ArrayList<>(classPath());
        // The jar's manifest names this one, which a search for a service therefore opens.
        read.add(classPath().getFirst().resolveSibling("mariadb-java-client.jar"));
        read.add(Path.of(System.getProperty("java.home")));
        StartupCache.PROXY.file().ifPresent(read::add);
        List<Landlock.Rule> rules = new ArrayList<>();
        read.forEach(path -> rules.add(new Landlock.Rule(path, Landlock.Access.READ)));
        rules.add(new Landlock.Rule(java(), Landlock.Access.EXECUTE));
        dynamicLinker()
                .ifPresent(path -> rules.add(new Landlock.Rule(path, Landlock.Access.EXECUTE)));
        rules.add(new Landlock.Rule(Path.of("/dev/null"), Landlock.Access.WRITE));
        // For the process name. Landlock denies access to the memory of other processes.
        rules.add(new Landlock.Rule(Path.of("/proc"), Landlock.Access.WRITE));
        rules.add(new Landlock.Rule(temporary, Landlock.Access.MODIFY));
        EventDirectory.of(setup.environment())
                .filter(EventDirectory::create)
                .ifPresent(path -> rules.add(new Landlock.Rule(path, Landlock.Access.MODIFY)));
        return rules;
    }

    private static Optional<Path> dynamicLinker() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/maps"), ISO_8859_1).stream()
                .filter(line -> line.contains("/ld-"))
                .map(line -> Path.of(line.substring(line.indexOf('/')).replace(" (deleted)", "")))
                .findFirst();
    }

    private static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    private static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(":")).map(Path::of).toList();
    }
}
