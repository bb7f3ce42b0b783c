package io.aplomb.platform.drill.run;

import io.aplomb.databases.model.Engine;
import io.aplomb.host.time.Poll;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.Workload;
import io.aplomb.platform.drill.Workloads;
import io.aplomb.platform.model.Database;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A {@link Condition} during one round. Only {@link #close} is thread-safe. */
final class ActiveCondition implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ActiveCondition.class);

    /** The time for which a condition lasts before the first fault, so that it has its effect. */
    private static final Duration LEAD = Duration.ofSeconds(10);

    /**
     * The time for which a condition outlasts the faults, so that servers rejoin under it. Some
     * conditions prevent a full recovery.
     */
    private static final Duration AFTER_REPAIR = Duration.ofSeconds(30);

    private final Condition condition;
    private final DrillSite site;
    private final LabControl lab;
    private final Consumer<String> note;
    private final List<DrillTable> tables = new ArrayList<>();
    private final List<DrillValkey> valkeys = new ArrayList<>();
    private final List<WriteLoad> loads = new ArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    ActiveCondition(Condition condition, DrillSite site, LabControl lab, Consumer<String> note) {
        this.condition = condition;
        this.site = site;
        this.lab = lab;
        this.note = note;
    }

    /** Creates the tables, and prepares the machines. It may reboot one. */
    void prepare(Clients.Work work) throws IOException, InterruptedException {
        Optional<Database> database = site.platform().database();
        if (work.table().orElse(null) instanceof DrillTable ledger) {
            for (Workload workload : Workloads.of(condition, database.orElseThrow().engine())) {
                create(ledger.with(workload));
            }
        }
        for (DrillData data : work.valkeys()) {
            if (data instanceof DrillValkey ledger) {
                Workloads.of(condition, Engine.VALKEY)
                        .forEach(workload -> valkeys.add(ledger.with(workload)));
            }
        }
        if (condition == Condition.GLOBAL_LOCK) {
            allowGlobalLock(true);
        } else if (condition == Condition.CLOCK_SKEW) {
            site.awaitRedundancy(); // the removal of the last round's tables can cause a clone
            String set = site.sets().getFirst();
            boolean alone = site.servers(set).size() == 1;
            lab.skewClock(alone ? site.primary(set) : site.replica(set), Condition.SKEW_S);
            site.awaitRedundancy();
        }
    }

    private void create(DrillTable table) throws IOException {
        try {
            table.create(site);
            tables.add(table);
        } catch (IOException refused) {
            if (!table.workload().kind().mayBeRefused()) {
                throw refused;
            }
            note.accept("refused: " + refused.getMessage());
        }
    }

    private void allowGlobalLock(boolean allowed) throws IOException {
        Database database = site.platform().database().orElseThrow();
        lab.allowGlobalLock(site.primary(), database.port(), database.name(), allowed);
    }

    /** Starts the clients, and returns when the condition has lasted for some time. */
    void begin() throws IOException, InterruptedException {
        if (condition == Condition.LOW_DISK) {
            for (String machine : site.platform().nodes()) {
                lab.limitDisk(machine, Condition.FREE_MB);
            }
        }
        for (DrillTable table : tables) {
            // A later client without a table waits for the first one's lock.
            boolean waits = table != tables.getFirst() && table.workload().table().isEmpty();
            start(table, waits, table.workload().kind().mayBeRefused());
        }
        for (DrillValkey valkey : valkeys) {
            start(valkey, false, false);
        }
        Thread.sleep(LEAD);
    }

    private void start(DrillData data, boolean waits, boolean mayBeRefused)
            throws IOException, InterruptedException {
        WriteLoad load = new WriteLoad(data, List.of(site), () -> site);
        synchronized (this) {
            loads.add(load);
        }
        if (waits || new Poll(mayBeRefused ? LEAD : Trial.SERVICE_LIMIT).until(load::hasWritten)) {
            return;
        }
        if (!mayBeRefused) {
            throw new IOException(
                    "%s could not be created: %s".formatted(condition.label(), load.lastFailure()));
        }
        note.accept("refused: " + load.lastFailure());
    }

    /** Lets the condition end by itself a while later. The faults have been repaired. */
    void expire() {
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        if (!closed.await(AFTER_REPAIR.toMillis(), TimeUnit.MILLISECONDS)) {
                            close();
                        }
                    } catch (IOException | InterruptedException failed) {
                        LOG.debug("cannot end the condition: {}", failed.getMessage());
                    }
                });
    }

    /** Ends the condition, commits what was prepared, and returns the violations in its tables. */
    List<String> check(CopyCheck copies) throws IOException, InterruptedException {
        close();
        for (WriteLoad load : loads) {
            load.awaitEnd();
        }
        site.awaitRedundancy();
        if (condition == Condition.GLOBAL_LOCK) {
            allowGlobalLock(false);
        }
        List<String> violations = new ArrayList<>();
        for (DrillTable table : tables) {
            table.commit(site);
            if (table.workload().kind().addsRows()) {
                violations.addAll(copies.acknowledgedRows(table));
            }
        }
        return violations;
    }

    /** Drops the tables. */
    void remove() throws IOException {
        for (DrillTable table : tables) {
            table.remove(site);
        }
    }

    /** Ends the clients, and the changes of the machines. */
    @Override
    public synchronized void close() throws IOException {
        closed.countDown();
        loads.forEach(WriteLoad::close);
        lab.endConditions();
    }
}
