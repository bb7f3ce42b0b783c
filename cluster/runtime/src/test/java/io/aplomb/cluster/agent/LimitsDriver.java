package io.aplomb.cluster.agent;

import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.cluster.watchdog.StopStep;
import io.aplomb.cluster.watchdog.TargetProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The program that {@link LimitsSoak} runs in its guest. It prints how each command has ended. */
final class LimitsDriver {
    private static final Map<String, String> LIMITS =
            Map.of("memory_max", "32M", "cpu_quota", "20%", "denied_ports", "8404");

    /** Succeeds if the kernel has made the loop wait for processor time. */
    private static final String BUSY =
            "timeout 0.5 sh -c 'while :; do :; done'; grep 'nr_throttled [1-9]' /sys/fs/cgroup$(cut -d: -f3 /proc/self/cgroup)/../cpu.stat";

    private final AgentPaths paths;
    private final Semaphore exits = new Semaphore(0);

    private LimitsDriver(Path state) {
        this.paths = AgentPaths.of("guest", state);
    }

    public static void main(String[] arguments) throws Exception {
        LimitsDriver driver = new LimitsDriver(Path.of(arguments[0]));
        if (arguments[1].equals("limits")) {
            driver.exceedLimits();
        } else {
            driver.exhaustMemory();
        }
    }

    private void exceedLimits() throws Exception {
        run("within", "dd if=/dev/zero of=/dev/null bs=16M count=1", LIMITS);
        run("beyond", "dd if=/dev/zero of=/dev/null bs=48M count=1", LIMITS);
        run("port", "/var/cache/aplomb-tests/guest-kernel/busybox httpd -f -p 8404", LIMITS);
        run("busy", BUSY, LIMITS);
        fence();
        run("units", "! ls /sys/fs/cgroup/system.slice | grep aplomb;", Map.of());
    }

    private void exhaustMemory() throws Exception {
        // This process holds half of the guest's memory, and is blocked on its output.
        Process larger = new ProcessBuilder("dd", "if=/dev/zero", "bs=240M", "count=1").start();
        int _ = larger.getInputStream().read();
        run("unlimited", "dd if=/dev/zero of=/dev/null bs=220M count=1", Map.of());
        System.out.println("larger process alive: " + larger.isAlive());
        larger.destroy();
    }

    /** The plan is made before the start, as for a job. */
    private void fence() throws Exception {
        BatchProgram program = program("fenced", "sleep 600", LIMITS);
        StopStep.Kill kill =
                (StopStep.Kill) program.emergencyStopPlan().orElseThrow().stop().getFirst();
        program.start(SecretSource.NONE, Duration.ofMinutes(10), exits::release);
        int _ = new ProcessBuilder("systemctl", "daemon-reload").inheritIO().start().waitFor();
        boolean running = program.isRunning();
        TargetProcesses.killAtOnce(kill.target());
        System.out.println("fenced: " + (running && exits.tryAcquire(10, TimeUnit.SECONDS)));
        program.stop();
    }

    private BatchProgram program(String name, String command, Map<String, String> limits) {
        Map<String, String> parameters = new HashMap<>(limits);
        parameters.putAll(Map.of("command", command, "user", "nobody", "oom_score_adj", "900"));
        return new BatchProgram(paths, name, parameters);
    }

    private void run(String name, String command, Map<String, String> limits) throws Exception {
        BatchProgram program = program(name, command, limits);
        program.start(SecretSource.NONE, Duration.ofSeconds(30), exits::release);
        exits.acquire();
        program.stop();
        System.out.print(Files.readString(paths.state().resolve("agent-logs/" + name + ".log")));
        System.out.println(name + ": " + program.failure().orElse("succeeded"));
    }
}
