package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.facts.TableEntry;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.StickRule;
import io.aplomb.balancer.routing.stream.PersistenceState.PendingStore;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.TrackingTable;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of {@code stick match}, {@code stick store-request}, {@code stick store-response}
 * and {@code stick on}, which combines the first two (manual 4.2). An entry whose server is down is
 * ignored, and is updated once the newly selected server responds.
 */
public final class StickRules {

    private StickRules() {}

    /** Looks up the keys and records those to store later. Called before server selection. */
    public static void onRequest(BackendRuntime backend, Stream stream) {
        for (StickRule rule : backend.part().stickRules()) {
            if (rule.kind() == StickRule.Kind.STORE_RESPONSE || !applies(rule, stream)) {
                continue;
            }
            TrackingTable table = stream.environment().table(rule.table());
            Value key = table == null ? null : rule.key().evaluate(stream);
            if (table == null || key == null) {
                continue;
            }
            if (rule.kind() == StickRule.Kind.MATCH) {
                match(table, key, backend, stream);
            } else {
                stream.persistence().storeLater(table, key);
            }
        }
    }

    /**
     * Stores the server under the recorded keys and the response's keys. Called when the response
     * arrives.
     */
    public static void onResponse(BackendRuntime backend, Stream stream) {
        ServerRuntime server = stream.serverRuntime();
        if (server == null) {
            return;
        }
        if (server.config().nonStick()) {
            stream.persistence().pendingStores().clear();
            return;
        }
        storePending(server, stream);
        for (StickRule rule : backend.part().stickRules()) {
            if (rule.kind() == StickRule.Kind.STORE_RESPONSE && applies(rule, stream)) {
                TrackingTable table = stream.environment().table(rule.table());
                Value key = table == null ? null : rule.key().evaluate(stream);
                if (table != null && key != null) {
                    stream.persistence().storeLater(table, key);
                }
            }
        }
        storePending(server, stream);
    }

    private static void storePending(ServerRuntime server, Stream stream) {
        if (stream.persistence().pendingStores().isEmpty()) {
            return;
        }
        for (PendingStore pending : stream.persistence().pendingStores()) {
            TableEntry entry = pending.table().track(pending.key());
            if (entry != null) {
                pending.table().storeServer(entry, server.id(), keyOf(server, pending.table()));
                pending.table().release(entry);
            }
        }
        stream.persistence().pendingStores().clear();
    }

    private static boolean applies(StickRule rule, Stream stream) {
        Condition condition = rule.condition();
        return condition == null || condition.holds(stream);
    }

    private static void match(
            TrackingTable table, Value key, BackendRuntime backend, Stream stream) {
        TableEntry entry = table.lookup(key);
        ServerRuntime server = entry == null ? null : storedServer(table, entry, backend);
        if (server == null) {
            return;
        }
        PersistenceOverrides.prefer(server, backend, stream);
    }

    /**
     * Returns the entry's server by its key, which survives configuration changes, or else by its
     * id.
     */
    private static @Nullable ServerRuntime storedServer(
            TrackingTable table, TableEntry entry, BackendRuntime backend) {
        String name = table.serverName(entry);
        ServerRuntime named = name == null ? null : byKey(name, table, backend);
        Long id = named == null ? entry.value(TableDataType.SERVER_ID, 0) : null;
        return id == null ? named : serverOf(backend, id);
    }

    /** Returns the server's key in the table (manual 4.2, "stick-table", {@code srvkey}). */
    private static String keyOf(ServerRuntime server, TrackingTable table) {
        IpAddress address = table.spec().serversByAddress() ? server.address() : null;
        if (address == null) {
            return server.name();
        }
        return (address.v6() ? "[" + address + "]" : address) + ":" + server.port();
    }

    private static @Nullable ServerRuntime byKey(
            String key, TrackingTable table, BackendRuntime backend) {
        if (!table.spec().serversByAddress()) {
            return backend.server(key);
        }
        return backend.servers().stream()
                .filter(server -> keyOf(server, table).equals(key))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable ServerRuntime serverOf(BackendRuntime backend, long id) {
        for (ServerRuntime server : backend.servers()) {
            if (server.id() == id) {
                return server;
            }
        }
        return null;
    }
}
