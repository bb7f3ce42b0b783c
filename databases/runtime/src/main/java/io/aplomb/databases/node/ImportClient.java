package io.aplomb.databases.node;

import io.aplomb.databases.dump.ImportCapacity;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.ImportTarget;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.Map;

/** A client of the {@link ImportTarget} of any machine. Thread-safe; its calls block. */
public record ImportClient(Transport transport) {
    private static final Operation<Named, ImportCapacity> CAPACITY =
            new Operation<>("databases.import-capacity", Named.class, ImportCapacity.class);
    private static final Operation<String, Long> ROOM =
            new Operation<>("databases.room", String.class, Long.class);
    private static final Operation<Step, ImportTarget.Loader> PREPARE =
            new Operation<>("databases.prepare-import", Step.class, ImportTarget.Loader.class);
    private static final Operation<Step, Empty> REPLACE =
            Operation.of("databases.replace-by-import", Step.class);
    private static final Operation<String, Empty> DISCARD =
            Operation.of("databases.discard-import", String.class);

    private record Named(String set, String database) {}

    private record Step(String set, OwnedDatabase database, Map<String, String> extensions) {}

    /** The source of this machine's servers. */
    interface Targets {
        ImportTarget of(String set) throws IOException;
    }

    /** Adds the servers' side. A cleanup waits for a step whose caller has died. */
    static void addHandlers(Operations operations, Targets targets) {
        Object steps = new Object();
        operations
                .on(CAPACITY, request -> targets.of(request.set()).capacity(request.database()))
                .on(ROOM, set -> targets.of(set).roomBytes())
                .on(
                        PREPARE,
                        step -> {
                            synchronized (steps) {
                                return targets.of(step.set())
                                        .prepare(step.database(), step.extensions());
                            }
                        })
                .onVoid(
                        REPLACE,
                        step -> {
                            synchronized (steps) {
                                targets.of(step.set()).replace(step.database());
                            }
                        })
                .onVoid(
                        DISCARD,
                        set -> {
                            synchronized (steps) {
                                targets.of(set).discard();
                            }
                        });
    }

    /** Calls {@link ImportTarget#capacity} on a node. */
    public ImportCapacity capacity(String node, String set, String database) throws IOException {
        return transport.call(node, CAPACITY, new Named(set, database));
    }

    /** Calls {@link ImportTarget#roomBytes} on a node. */
    public long roomBytes(String node, String set) throws IOException {
        return transport.call(node, ROOM, set);
    }

    /** Calls {@link ImportTarget#prepare} on a node. */
    public ImportTarget.Loader prepare(
            String node, String set, OwnedDatabase database, Map<String, String> extensions)
            throws IOException {
        return transport.call(node, PREPARE, new Step(set, database, extensions));
    }

    /** Calls {@link ImportTarget#replace} on a node. */
    public void replace(String node, String set, OwnedDatabase database) throws IOException {
        transport.run(node, REPLACE, new Step(set, database, Map.of()));
    }

    /** Calls {@link ImportTarget#discard} on a node. */
    public void discard(String node, String set) throws IOException {
        transport.run(node, DISCARD, set);
    }
}
