package io.aplomb.platform.node;

import com.google.protobuf.ByteString;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.LiveCluster;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.ResourceState;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ResourceStates;
import io.aplomb.cluster.node.SecretStore;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.platform.compile.Operations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The record of what {@code aplomb apply} has begun and done, in the cluster's replicated state. It
 * is a JSON object of strings. Thread-safe.
 *
 * @param directory the state directory
 */
record Journal(Path directory, Supplier<Optional<ClusterNode>> nodes) {
    /** No resource can have this name. */
    private static final String KEY = "platform:journal";

    private static final Pattern PASSWORD_SECRET = Pattern.compile("--password-secret (\\S+)");

    private record Stored(Map<String, String> entries) {}

    private ClusterNode node() throws IOException {
        return nodes.get()
                .orElseThrow(
                        () ->
                                new IOException(
                                        "the cluster is not running on this machine; start it: aplomb cluster start"));
    }

    private ClusterState committed() throws IOException, InterruptedException {
        try {
            return LiveCluster.await(node().currentState());
        } catch (CommandFailure failure) {
            throw new IOException(failure.getMessage(), failure);
        }
    }

    private static Map<String, String> entries(ClusterState state) throws IOException {
        ResourceState stored = state.resourceStates().get(KEY);
        return stored == null
                ? Map.of()
                : PlatformJson.read(stored.value().toStringUtf8(), Stored.class).entries();
    }

    MachineClient.State state() throws IOException, InterruptedException {
        ClusterState state = committed();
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
                entries(state),
                addresses);
    }

    void record(String key, String value) throws IOException, InterruptedException {
        ClusterState state = committed();
        Map<String, String> entries = new TreeMap<>(entries(state));
        entries.put(key, value);
        entries.values().removeIf(String::isEmpty);
        ResourceState known = state.resourceStates().get(KEY);
        ResourceState next =
                new ResourceState(
                        known == null ? 1 : known.version() + 1,
                        ByteString.copyFromUtf8(PlatformJson.write(new Stored(entries))),
                        "",
                        false,
                        List.of());
        if (ResourceStates.submit(node(), new Command.SetResourceState(KEY, next))
                instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }

    /** The caller cannot choose the secret, so that the service reveals no other. */
    String databasePassword() throws IOException, InterruptedException {
        Matcher secret =
                PASSWORD_SECRET.matcher(entries(committed()).getOrDefault(Operations.DATABASE, ""));
        if (!secret.find()) {
            throw new IOException("the platform has no database yet");
        }
        return new SecretStore(node(), directory).value(secret.group(1));
    }
}
