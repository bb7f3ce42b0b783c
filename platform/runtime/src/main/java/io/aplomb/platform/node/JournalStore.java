package io.aplomb.platform.node;

import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.JournalCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The platform's {@link Journal} in the cluster's replicated state. Thread-safe.
 *
 * @param directory the state directory
 */
record JournalStore(Path directory, Supplier<Optional<ClusterNode>> nodes) {
    private static final ValueType<Journal> TYPE =
            ValueType.of("platform", JournalCodec::encode, JournalCodec::decode);
    private static final String NAME = "journal";

    /** Returns whether a platform has been applied to a cluster. */
    static boolean exists(ClusterState state) {
        return TYPE.read(state, NAME).isPresent();
    }

    ClusterNode node() throws IOException {
        return nodes.get()
                .orElseThrow(
                        () ->
                                new IOException(
                                        "the cluster is not running on this machine; start it: aplomb cluster start"));
    }

    MachineClient.State state() throws IOException, InterruptedException {
        ClusterState state = ResourceStates.latest(node());
        Map<String, String> addresses = new HashMap<>();
        state.membership()
                .members()
                .forEach(each -> addresses.put(each.name(), each.addresses().getFirst()));
        return new MachineClient.State(
                CibWriter.write(
                        state.cib()
                                .withoutChildren(each -> each.is("status"))
                                .withChild(Element.of("status", Map.of()))),
                state.secrets().keySet(),
                MachineClient.encode(TYPE.read(state, NAME).orElse(Journal.EMPTY)),
                addresses);
    }

    void record(Journal journal) throws IOException, InterruptedException {
        new ReplicatedValue<>(node(), TYPE, NAME)
                .update(_ -> Optional.of(journal), ReplicatedValue.Option.READ_LATEST);
    }

    /**
     * Returns the password of the platform's database. The caller cannot choose the secret, so that
     * the service reveals no other.
     */
    String databasePassword() throws IOException, InterruptedException {
        return password(Journal::databaseSecret);
    }

    /** Like {@link #databasePassword}, for one of the platform's Valkey sets. */
    String valkeyPassword(String set) throws IOException, InterruptedException {
        return password(journal -> journal.valkeySecret(set));
    }

    private String password(Function<Journal, Optional<String>> name)
            throws IOException, InterruptedException {
        String secret =
                new ReplicatedValue<>(node(), TYPE, NAME)
                        .readLatest()
                        .flatMap(name)
                        .orElseThrow(() -> new IOException("the platform has no database yet"));
        return new SecretStore(node(), directory).value(secret);
    }
}
