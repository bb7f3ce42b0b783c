package io.aplomb.cluster.agent;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Clock;
import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.cluster.watchdog.LeasedResource;
import io.aplomb.testkit.Executables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** Test fixture: an executor with its own directories, which records the events that it reports. */
final class ExecutorFixture implements AutoCloseable {
    /** The value of the secret {@code db}. */
    static final String SECRET = "two $words";

    static final int TIMEOUT_S = 60;

    private final BlockingQueue<OperationResult> results = new LinkedBlockingQueue<>();
    private final Map<String, LeasedResource> held = new ConcurrentHashMap<>();
    private final BlockingQueue<String> released = new LinkedBlockingQueue<>();
    private final BlockingQueue<Map.Entry<String, Set<Integer>>> watched =
            new LinkedBlockingQueue<>();
    private final Agents agents;
    private final AgentPaths paths;
    private final Executor executor;
    private int steps;
    private volatile boolean watchdogHangs;
    private volatile boolean mayRestore = true;

    /**
     * Creates a fixture.
     *
     * @param home the directory for all its files
     * @param ocfRoot the directory that contains {@code resource.d}
     */
    ExecutorFixture(Path home, Path ocfRoot) throws IOException {
        this(home, ocfRoot, new NoDevices());
    }

    ExecutorFixture(Path home, Path ocfRoot, FenceRegistry devices) throws IOException {
        AgentPaths defaults = AgentPaths.of("node", home.resolve("state"));
        paths =
                new AgentPaths(
                        "node",
                        defaults.state(),
                        defaults.run(),
                        ocfRoot,
                        home.resolve("init.d"),
                        home.resolve("sbin"),
                        home.resolve("units"),
                        home.resolve("bin") + ":" + defaults.searchPath());
        agents =
                Agents.open(
                        paths,
                        devices,
                        new FakeServices(),
                        name -> name.equals("db") ? SECRET : SecretSource.NONE.value(name),
                        List.of());
        executor =
                Executor.start(
                        new Clock() {
                            @Override
                            public long monotonicNs() {
                                return System.nanoTime();
                            }

                            @Override
                            public long wallMs() {
                                return System.currentTimeMillis();
                            }
                        },
                        agents,
                        Preparation.NONE,
                        new ExecutorListener() {
                            @Override
                            public void result(OperationResult result) {
                                results.add(result);
                            }

                            @Override
                            public void held(LeasedResource hold) {
                                if (watchdogHangs) {
                                    throw new IllegalStateException("the watchdog hangs");
                                }
                                held.put(hold.id(), hold);
                            }

                            @Override
                            public void dependenciesReduced(LeasedResource hold) {
                                held.put(hold.id(), hold);
                            }

                            @Override
                            public void processesWatched(String resource, Set<Integer> processes) {
                                watched.add(Map.entry(resource, processes));
                            }

                            @Override
                            public boolean beginRestoration(OperationRequest monitor) {
                                return mayRestore;
                            }

                            @Override
                            public void endRestoration(OperationRequest monitor) {}

                            @Override
                            public void released(String resource) {
                                held.remove(resource);
                                released.add(resource);
                            }
                        },
                        8,
                        1);
    }

    /** Writes an executable script. */
    static void program(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Executables.make(file);
    }

    Executor executor() {
        return executor;
    }

    AgentPaths paths() {
        return paths;
    }

    /** Sets whether registration with the watchdog fails. */
    void watchdogHangs(boolean hangs) {
        watchdogHangs = hangs;
    }

    /** Sets whether the lease permits the restoration of an address. */
    void mayRestore(boolean permitted) {
        mayRestore = permitted;
    }

    Map<String, LeasedResource> held() {
        return held;
    }

    /** Returns the registration of a held resource. */
    LeasedResource hold(String resource) {
        LeasedResource hold = held.get(resource);
        if (hold == null) {
            throw new AssertionError(resource + " is not held; there are " + held.keySet());
        }
        return hold;
    }

    /** Waits for the next set of watched processes. */
    Map.Entry<String, Set<Integer>> watched() throws InterruptedException {
        Map.Entry<String, Set<Integer>> next = watched.poll(TIMEOUT_S, SECONDS);
        assertThat(next).as("processes that are watched").isNotNull();
        return next;
    }

    BlockingQueue<String> released() {
        return released;
    }

    void submit(
            String resource,
            AgentName agent,
            String operation,
            long intervalMs,
            long timeoutMs,
            Map<String, String> parameters) {
        executor.execute(
                new OperationRequest(
                        1,
                        1,
                        ++steps,
                        resource,
                        agent,
                        operation,
                        intervalMs,
                        timeoutMs,
                        0,
                        parameters,
                        0,
                        ""));
    }

    /** Submits an operation and waits for the next result, which must belong to it. */
    OperationResult run(
            String resource, AgentName agent, String operation, Map<String, String> parameters)
            throws InterruptedException {
        submit(resource, agent, operation, 0, 30_000, parameters);
        OperationResult result = next();
        assertThat(result.request().key()).isEqualTo(resource + "_" + operation + "_0");
        return result;
    }

    /** Waits for the next result. */
    OperationResult next() throws InterruptedException {
        OperationResult result = results.poll(TIMEOUT_S, SECONDS);
        assertThat(result).as("a result").isNotNull();
        return result;
    }

    @Override
    public void close() {
        executor.close();
        agents.close();
    }

    private static final class NoDevices implements FenceRegistry {
        @Override
        public AgentResult register(
                String name, String agent, Map<String, String> parameters, long timeoutMs) {
            return AgentResult.notInstalled("no devices here");
        }

        @Override
        public void unregister(String name) {}

        @Override
        public boolean isRegistered(String name) {
            return false;
        }

        @Override
        public AgentResult monitor(String name, long timeoutMs) {
            return AgentResult.notInstalled("no devices here");
        }
    }
}
