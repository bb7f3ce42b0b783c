package io.aplomb.system.cluster.lab;

import io.aplomb.host.rpc.AdminClient.NotListeningException;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.AdminSocket.Result;
import io.aplomb.system.cluster.lab.Configuration.PropertySet;
import io.aplomb.system.cluster.lab.Configuration.Written;
import io.aplomb.testkit.LinearizabilityChecker;
import io.aplomb.testkit.LinearizabilityChecker.Operation;
import io.aplomb.testkit.LinearizabilityChecker.Operation.CompareAndSet;
import io.aplomb.testkit.LinearizabilityChecker.Operation.Read;
import io.aplomb.testkit.LinearizabilityChecker.Operation.UnknownCompareAndSet;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Client that continuously reads and changes the configuration on one machine, and records the
 * results in a {@link LinearizabilityChecker}. Every value it writes is unique.
 */
public final class ConfigurationClient implements AutoCloseable {
    /** The only register, since the configuration changes as a whole. */
    private static final String REGISTER = "configuration";

    private static final int PAUSE_MS = 40;

    /** Error messages of commands that certainly had no effect. */
    private static final List<String> NO_EFFECT_MESSAGES =
            List.of(
                    "cluster is not currently running on this node",
                    "the configuration keeps being changed concurrently");

    /** Error message for a pushed CIB that a concurrent change has made stale. */
    private static final String OLDER = "older than existing";

    private final LabMachine machine;
    private final String name;
    private final AdminSocket socket;
    private final LinearizabilityChecker history;
    private final Random random;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger propertySets = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    private final AtomicInteger compareAndSets = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean stopped;
    private int written;

    private ConfigurationClient(LabMachine machine, int number, LinearizabilityChecker history) {
        this.machine = machine;
        this.name = "c" + number;
        this.socket = AdminSocket.of(machine);
        this.history = history;
        this.random = new Random(number);
    }

    /** Starts the client. */
    static ConfigurationClient start(
            LabMachine machine, int number, LinearizabilityChecker history) {
        ConfigurationClient client = new ConfigurationClient(machine, number, history);
        Thread.ofPlatform().name(client.name).start(client::run);
        return client;
    }

    LabMachine machine() {
        return machine;
    }

    /** Returns the number of successful reads. */
    int reads() {
        return reads.get();
    }

    /** Returns the number of accepted single-property changes. */
    int propertySets() {
        return propertySets.get();
    }

    /** Returns the number of accepted unconditional writes. */
    int writes() {
        return writes.get();
    }

    /** Returns the number of accepted compare-and-set writes. */
    int compareAndSets() {
        return compareAndSets.get();
    }

    int changes() {
        return propertySets() + writes() + compareAndSets();
    }

    /** Returns the number of times the daemon reported that the cluster was unavailable. */
    int failures() {
        return failures.get();
    }

    private void run() {
        try {
            while (!stopped) {
                try {
                    step();
                } catch (IOException died) {
                    // already recorded in the history where relevant
                }
                Polling.pause(PAUSE_MS);
            }
            end.complete(null);
        } catch (InterruptedException | RuntimeException | AssertionError error) {
            end.completeExceptionally(error);
        }
    }

    private void step() throws IOException {
        int property = random.nextInt(Configuration.PROPERTIES.size());
        switch (random.nextInt(4)) {
            case 0 -> set(property);
            case 1 -> write(property);
            case 2 -> compareAndWrite(property);
            default -> {
                read();
            }
        }
    }

    private String value() {
        return name + "-" + ++written;
    }

    /**
     * Reads the whole CIB and records it. Returns empty if the node could not confirm that it is
     * current.
     */
    private Optional<String> read() throws IOException {
        long called = history.now();
        Result result = socket.ask("pcs", "cluster", "cib");
        if (!result.succeeded() || !result.errors().isEmpty()) {
            failures.incrementAndGet();
            return Optional.empty();
        }
        Read answer = new Read(Configuration.in(result.output()).toString());
        history.answered(name, REGISTER, called, answer);
        reads.incrementAndGet();
        return Optional.of(result.output());
    }

    private void set(int property) throws IOException {
        PropertySet set = new PropertySet(property, value());
        String arguments = Configuration.PROPERTIES.get(property) + "=" + set.value();
        change(propertySets, set, "", "pcs", "property", "set", arguments, "--force");
    }

    private void write(int property) throws IOException {
        Optional<String> base = read();
        if (base.isPresent()) {
            String cib = Configuration.edited(base.get(), property, value());
            Written all = new Written(Configuration.in(cib).values());
            change(writes, all, cib, "pcs", "cluster", "cib-push", "cib.xml", "--config");
        }
    }

    private void compareAndWrite(int property) throws IOException {
        Optional<String> base = read();
        if (base.isEmpty()) {
            return;
        }
        Configuration expected = Configuration.in(base.get());
        String cib = Configuration.edited(base.get(), property, value());
        Configuration next = expected.next(Configuration.in(cib).values());
        long called = history.now();
        UnknownCompareAndSet uncertain =
                new UnknownCompareAndSet(expected.toString(), next.toString());
        Result result =
                submit(
                        called,
                        uncertain,
                        Configuration.withoutStatus(cib),
                        "pcs",
                        "cluster",
                        "cib-push",
                        "cib.xml");
        if (result.succeeded() || result.errors().contains(OLDER)) {
            CompareAndSet known =
                    new CompareAndSet(uncertain.expected(), uncertain.next(), result.succeeded());
            history.answered(name, REGISTER, called, known);
            compareAndSets.addAndGet(result.succeeded() ? 1 : 0);
        } else {
            failed(called, result, uncertain);
        }
    }

    private void change(AtomicInteger count, Operation change, String input, String... arguments)
            throws IOException {
        long called = history.now();
        Result result = submit(called, change, input, arguments);
        if (result.succeeded()) {
            history.answered(name, REGISTER, called, change);
            count.incrementAndGet();
        } else {
            failed(called, result, change);
        }
    }

    /** Requests a change. If the daemon dies meanwhile, records the outcome as unknown. */
    private Result submit(long called, Operation uncertain, String input, String... arguments)
            throws IOException {
        try {
            return socket.runWithInput(input, arguments);
        } catch (NotListeningException dead) {
            throw dead;
        } catch (IOException died) {
            history.unknown(name, REGISTER, called, uncertain);
            throw died;
        }
    }

    private void failed(long called, Result result, Operation uncertain) {
        failures.incrementAndGet();
        if (NO_EFFECT_MESSAGES.stream().noneMatch(result.errors()::contains)) {
            history.unknown(name, REGISTER, called, uncertain);
        }
    }

    /** Stops after the current request. */
    void stop() {
        stopped = true;
    }

    /**
     * Stops the client and waits for it.
     *
     * @throws CompletionException if it had already failed because of a test error
     */
    @Override
    public void close() {
        stop();
        end.orTimeout(Polling.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
