package io.aplomb.databases.node;

import com.google.protobuf.ByteString;
import io.aplomb.api.platform.DatabaseStatus.DatabaseLoad;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import io.aplomb.databases.server.Inspection;
import io.aplomb.host.control.PlatformJson;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** A client of the {@link Databases} of any machine. Thread-safe; its calls block. */
public record MemberClient(Transport transport) {
    static final String STATUS = "status";
    static final String LOAD = "load";
    static final String INSPECT = "inspect";
    static final String PREPARE = "prepare";
    static final String CREATE = "create";
    static final String COPY = "copy";
    static final String REMOVE_COPY = "remove-copy";

    /** The daemon's authenticated channel to the machines of the cluster, including itself. */
    public interface Transport {
        /** Sends a request whose first element names a service, and returns the response. */
        String call(String machine, List<String> request) throws IOException;
    }

    /** Returns the live state of a node's server. */
    public ServerStatus status(String node, String set) throws IOException {
        return PlatformJson.read(call(node, STATUS, set), ServerStatus.class);
    }

    /**
     * Returns the load of a node's server, or empty if it is unknown. It does not wait for the
     * server.
     */
    public Optional<DatabaseLoad> load(String node, String set) {
        try {
            String json = call(node, LOAD, set);
            return json.isEmpty()
                    ? Optional.empty()
                    : Optional.of(PlatformJson.read(json, DatabaseLoad.class));
        } catch (IOException notStarted) {
            return Optional.empty();
        }
    }

    /** Examines a node's installation for a set that need not exist yet. */
    public Inspection inspect(String node, ReplicaSet set) throws IOException {
        String encoded =
                Base64.getEncoder().encodeToString(ReplicaSetCodec.encode(set).toByteArray());
        return PlatformJson.read(call(node, INSPECT, encoded), Inspection.class);
    }

    /** Has the primary do the work that would otherwise prolong a switchover. */
    public void prepareHandOver(String node, String set) throws IOException {
        String _ = call(node, PREPARE, set);
    }

    /**
     * Has a member of a standby set copy its data. Its replication pauses meanwhile.
     *
     * @param id identifies the copy, so that the request can be repeated
     * @return the directory of the copy, or an empty text while it is being made
     */
    public String copyData(String node, String set, String id) throws IOException {
        return transport.call(node, List.of(Databases.SERVICE, COPY, set, id));
    }

    /** Removes the copy that {@link #copyData} has made, if there is one. */
    public void removeCopy(String node, String set) throws IOException {
        String _ = call(node, REMOVE_COPY, set);
    }

    /** Has the primary create a database and its owner, unless they exist. */
    public void createDatabase(String node, String set, OwnedDatabase database) throws IOException {
        String _ =
                transport.call(
                        node,
                        List.of(Databases.SERVICE, CREATE, set, PlatformJson.write(database)));
    }

    static ReplicaSet decode(String encoded) {
        return ReplicaSetCodec.decode(ByteString.copyFrom(Base64.getDecoder().decode(encoded)));
    }

    private String call(String node, String operation, String argument) throws IOException {
        return transport.call(node, List.of(Databases.SERVICE, operation, argument));
    }
}
