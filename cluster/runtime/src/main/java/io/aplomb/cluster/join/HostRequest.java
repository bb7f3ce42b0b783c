package io.aplomb.cluster.join;

import io.aplomb.cluster.pki.AuthorityRotation;
import io.aplomb.host.rpc.Call;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Request from one machine to another that trusts it. */
public sealed interface HostRequest {

    /** Queries the machine's status. The reply is {@link HostReply.Status}. */
    record Status() implements HostRequest {}

    /**
     * Generates a key pair for the named node. The reply is {@link HostReply.Key}. The private key
     * never leaves the machine, which keeps it for the certificate that {@link Prepare} delivers.
     */
    record NewKey(String node) implements HostRequest {}

    /**
     * Configures the machine as a node. The reply is {@link HostReply.Done}.
     *
     * @param certificate the node's certificate for the key that it generated, in DER
     * @param authority the cluster's CA certificate, in DER
     * @param authorityKey the CA with its private key ({@code ClusterAuthority.encoded}), for a
     *     node that may admit others
     * @param rotation the CAs of unfinished rotations ({@code AuthorityRotation.export})
     * @param membership the encoded cluster membership
     * @param clusterVersion the committed cluster version; a machine that does not support it
     *     refuses
     */
    record Prepare(
            byte[] certificate,
            byte[] authority,
            Optional<byte[]> authorityKey,
            List<byte[]> rotation,
            byte[] membership,
            int clusterVersion)
            implements HostRequest {}

    /** Starts the node. */
    record Start() implements HostRequest {}

    /** Stops the node. */
    record Stop() implements HostRequest {}

    /** Enables or disables starting the node at boot. */
    record Enable(boolean on) implements HostRequest {}

    /** Removes the cluster configuration and all state from the machine. */
    record Destroy() implements HostRequest {}

    /**
     * Passes on the sender's known hosts, as fingerprints by name. The receiver keeps its existing
     * entries unchanged.
     *
     * @param replaced the hosts that have just joined or were removed, whose earlier fingerprints
     *     are obsolete
     */
    record Introduce(Map<String, String> hosts, List<String> replaced) implements HostRequest {
        /** Makes an immutable copy. */
        public Introduce {
            hosts = Map.copyOf(hosts);
            replaced = List.copyOf(replaced);
        }
    }

    /**
     * Performs a step of a CA rotation.
     *
     * @param authority the new CA with its private key ({@code ClusterAuthority.encoded})
     */
    record Rotate(AuthorityRotation.Step step, byte[] authority) implements HostRequest {}

    /** Fetches the recorded events. The reply is {@link HostReply.Output}. */
    record Events() implements HostRequest {}

    /** Stops the resources of the whole cluster. The reply is {@link HostReply.Output}. */
    record StopResources() implements HostRequest {}

    /** Calls an operation. The reply is {@link HostReply.Result} or {@link HostReply.Failure}. */
    record Invoke(Call call) implements HostRequest {}

    /** Like {@link Invoke}, for the operations of {@link ForeignMachines}, which authorizes it. */
    record Foreign(Call call) implements HostRequest {}

    /**
     * Opens a byte stream to a service. After the reply {@link HostReply.Done}, the connection
     * carries only that stream.
     */
    record Stream(Call call) implements HostRequest {}

    /**
     * Asks to join the receiver's cluster. After the reply {@link HostReply.Done}, client and
     * server swap roles.
     *
     * @param node the requested node name
     * @param addresses one address per network
     * @param linkPort the port for heartbeat links
     * @param storePort the port for the replicated store
     */
    record Join(String node, List<String> addresses, int linkPort, int storePort)
            implements HostRequest {
        /** Makes an immutable copy. */
        public Join {
            addresses = List.copyOf(addresses);
        }
    }
}
