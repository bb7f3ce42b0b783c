package io.aplomb.system.cluster;

import io.aplomb.host.rpc.AdminClient.NobodyThereException;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.AdminSocket.Said;
import io.aplomb.system.cluster.Configuration.PropertySet;
import io.aplomb.system.cluster.Configuration.Written;
import io.aplomb.testkit.History;
import io.aplomb.testkit.History.Operation;
import io.aplomb.testkit.History.Operation.CompareAndSet;
import io.aplomb.testkit.History.Operation.PerhapsCompareAndSet;
import io.aplomb.testkit.History.Operation.Read;
import io.aplomb.testkit.Patience;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Client that continuously reads and changes the configuration on one machine, and records the results in a {@link History}. Every value it writes is unique. */
public final class ConfigurationClient implements AutoCloseable {
    /** The only register, since the configuration changes as a whole. */
    private static final String REGISTER = "configuration";

    private static final int PAUSE_MS = 40;

    /** Error messages of commands that certainly had no effect. */
    private static final List<String> NOT_DONE =
            List.of(
                    "cluster is not currently running on this node",
                    "the configuration keeps being changed concurrently");

    /** Error message for a pushed CIB that a concurrent change has made stale. */
    private static final String OLDER = "older than existing";

    private final LabMachine machine;
    private final String name;
    private final AdminSocket socket;
    private final History history;
    private final Random random;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final AtomicInteger readings = new AtomicInteger();
    private final AtomicInteger settings = new AtomicInteger();
    private final AtomicInteger writings = new AtomicInteger();
    private final AtomicInteger comparisons = new AtomicInteger();
    private final AtomicInteger failures = new AtomicInteger();
    private volatile boolean stopped;
    private int written;

    private ConfigurationClient(LabMachine machine, int number, History history) {
        this.machine = machine;
        this.name = "c" + number;
        this.socket = AdminSocket.of(machine);
        this.history = history;
        this.random = new Random(number);
    }

    /** Starts the client. */
    static ConfigurationClient start(LabMachine machine, int number, History history) {
        ConfigurationClient client = new ConfigurationClient(machine, number, history);
        Thread _ = Thread.ofPlatform().name(client.name).start(client::run);
        return client;
    }

    LabMachine machine() {
        return machine;
    }

    /** Returns the number of successful reads. */
    int readings() {
        return readings.get();
    }

    /** Returns the number of accepted single-property changes. */
    int settings() {
        return settings.get();
    }

    /** Returns the number of accepted unconditional writes. */
    int writings() {
        return writings.get();
    }

    /** Returns the number of accepted compare-and-set writes. */
    int comparisons() {
        return comparisons.get();
    }

    int changes() {
        return settings() + writings() + comparisons();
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
                Patience.pause(PAUSE_MS);
            }
            end.complete(null);
        } catch (InterruptedException | RuntimeException | AssertionError fault) {
            end.completeExceptionally(fault);
        }
    }

    private void step() throws IOException {
        int property = random.nextInt(Configuration.PROPERTIES.size());
        switch (random.nextInt(4)) {
            case 0 -> set(property);
            case 1 -> write(property);
            case 2 -> compareAndWrite(property);
            default -> {
                Optional<String> _ = read();
            }
        }
    }

    private String value() {
        return name + "-" + ++written;
    }

    /** Reads the whole CIB and records it. Returns empty if the node could not confirm that it is current. */
    private Optional<String> read() throws IOException {
        long called = history.moment();
        Said said = socket.ask("pcs", "cluster", "cib");
        if (!said.succeeded() || !said.errors().isEmpty()) {
            failures.incrementAndGet();
            return Optional.empty();
        }
        Read answer = new Read(Configuration.in(said.output()).toString());
        history.answered(name, REGISTER, called, answer);
        readings.incrementAndGet();
        return Optional.of(said.output());
    }

    private void set(int property) throws IOException {
        PropertySet set = new PropertySet(property, value());
        String words = Configuration.PROPERTIES.get(property) + "=" + set.value();
        change(settings, set, "", "pcs", "property", "set", words, "--force");
    }

    private void write(int property) throws IOException {
        Optional<String> base = read();
        if (base.isPresent()) {
            String cib = Configuration.edited(base.get(), property, value());
            Written all = new Written(Configuration.in(cib).values());
            change(writings, all, cib, "pcs", "cluster", "cib-push", "cib.xml", "--config");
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
        long called = history.moment();
        PerhapsCompareAndSet perhaps =
                new PerhapsCompareAndSet(expected.toString(), next.toString());
        Said said =
                ask(
                        called,
                        perhaps,
                        Configuration.withoutStatus(cib),
                        "pcs",
                        "cluster",
                        "cib-push",
                        "cib.xml");
        if (said.succeeded() || said.errors().contains(OLDER)) {
            CompareAndSet known =
                    new CompareAndSet(perhaps.expected(), perhaps.next(), said.succeeded());
            history.answered(name, REGISTER, called, known);
            comparisons.addAndGet(said.succeeded() ? 1 : 0);
        } else {
            failed(called, said, perhaps);
        }
    }

    private void change(AtomicInteger count, Operation change, String input, String... words)
            throws IOException {
        long called = history.moment();
        Said said = ask(called, change, input, words);
        if (said.succeeded()) {
            history.answered(name, REGISTER, called, change);
            count.incrementAndGet();
        } else {
            failed(called, said, change);
        }
    }

    /** Requests a change. If the daemon dies meanwhile, records the outcome as unknown. */
    private Said ask(long called, Operation perhaps, String input, String... words)
            throws IOException {
        try {
            return socket.askWithInput(input, words);
        } catch (NobodyThereException dead) {
            throw dead;
        } catch (IOException died) {
            history.unknown(name, REGISTER, called, perhaps);
            throw died;
        }
    }

    private void failed(long called, Said said, Operation perhaps) {
        failures.incrementAndGet();
        if (NOT_DONE.stream().noneMatch(said.errors()::contains)) {
            history.unknown(name, REGISTER, called, perhaps);
        }
    }

    /** Stops after the current request. */
    void stop() {
        stopped = true;
    }

    /** Stops the client and waits for it. @throws CompletionException if it had already failed because of a test error */
    @Override
    public void close() {
        stop();
        end.orTimeout(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    }
}
