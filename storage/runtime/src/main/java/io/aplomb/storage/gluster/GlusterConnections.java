package io.aplomb.storage.gluster;

import io.aplomb.base.Bytes;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.netlink.TcpSockets;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Expression;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.Hook;
import io.aplomb.linux.nftables.NfTables;
import io.aplomb.linux.nftables.Register;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The connections between Gluster's processes on this machine and other machines. Not thread-safe.
 *
 * <p>A client asks glusterd for a brick's port before each connection, so refusing the port of
 * glusterd also keeps clients from the bricks. The kernel removes the rules when this process ends.
 */
public final class GlusterConnections implements AutoCloseable {

    private static final List<String> PROGRAMS =
            List.of("glusterfs", "glusterfsd", "glusterd", "glfsheal", "ganesha.nfsd");
    private static final short GLUSTERD_PORT = 24007;
    private static final byte TCP = 6;
    private static final Register REGISTER = new Register(0);

    // Offsets in the headers of IPv4, IPv6 and TCP. The destination address follows the source.
    private static final int SOURCE_4 = 12;
    private static final int SOURCE_6 = 8;
    private static final int DESTINATION_PORT = 2;

    private final String table;
    private final boolean outgoing;
    private @Nullable NfTables tables;

    /** Creates the rules for lost machines, which apply in both directions. */
    public GlusterConnections() {
        this("aplomb-volumes", true);
    }

    private GlusterConnections(String table, boolean outgoing) {
        this.table = table;
        this.outgoing = outgoing;
    }

    /** Returns separate rules that apply only to the connections that other machines open. */
    static GlusterConnections incoming() {
        return new GlusterConnections("aplomb-glusterd", false);
    }

    /** Returns the names of the volumes that this machine mounts, or that its pool has started. */
    public static Set<String> volumesInUse() throws IOException {
        Set<String> names = new HashSet<>(Glusterd.startedVolumes());
        names.addAll(MountPoint.volumes().values());
        return names;
    }

    /**
     * Resets the connections to and from some addresses. The bricks release those clients' locks.
     */
    public static void reset(Set<InetAddress> peers) throws IOException {
        reset(PROGRAMS, peers);
    }

    /** Like {@link #reset(Set)}, but this machine's bricks keep their clients. */
    public static void resetClients(Set<InetAddress> peers) throws IOException {
        reset(List.of("glusterfs"), peers);
    }

    private static void reset(List<String> programs, Set<InetAddress> peers) throws IOException {
        Set<Long> sockets = new HashSet<>();
        for (int pid : ProcessTable.pids()) {
            if (ProcessTable.status(pid)
                            .filter(process -> programs.contains(process.name()))
                            .isPresent()
                    && Program.isOwn(pid)) {
                sockets.addAll(ProcessTable.sockets(pid));
            }
        }
        TcpSockets.abort(sockets, peers::contains);
    }

    /**
     * Refuses new connections to and from these addresses, and no others.
     *
     * @throws IOException without CAP_NET_ADMIN, or before Linux 5.12; nothing is refused then
     */
    public void refuse(Set<InetAddress> peers) throws IOException {
        close();
        Batch batch = new Batch();
        Set<Family> families = new HashSet<>();
        for (InetAddress peer : peers) {
            Family family = peer instanceof Inet4Address ? Family.IP : Family.IP6;
            if (families.add(family)) {
                batch.addOwnedTable(family, table)
                        .addChain(
                                family,
                                table,
                                "input",
                                new Hook(Hook.Type.FILTER, Hook.Point.INPUT, 0, true))
                        .addChain(
                                family,
                                table,
                                "output",
                                new Hook(Hook.Type.FILTER, Hook.Point.OUTPUT, 0, true));
            }
            byte[] address = peer.getAddress();
            int source = family == Family.IP ? SOURCE_4 : SOURCE_6;
            batch.addRule(family, table, "input", rule(family, source, address));
            if (outgoing) {
                batch.addRule(
                        family, table, "output", rule(family, source + address.length, address));
            }
        }
        if (!peers.isEmpty()) {
            tables = NfTables.open();
            tables.apply(batch);
        }
    }

    private static List<Expression> rule(Family family, int offset, byte[] address) {
        return List.of(
                new Expression.Payload(Expression.Base.NETWORK, offset, address.length, REGISTER),
                equalTo(address),
                new Expression.Meta(Expression.MetaKey.TRANSPORT_PROTOCOL, REGISTER),
                equalTo(TCP),
                new Expression.Payload(
                        Expression.Base.TRANSPORT, DESTINATION_PORT, Short.BYTES, REGISTER),
                equalTo(ByteBuffer.allocate(Short.BYTES).putShort(GLUSTERD_PORT).array()),
                new Expression.RejectPort(family));
    }

    private static Expression equalTo(byte... value) {
        return new Expression.Compare(REGISTER, Expression.Relation.EQUAL, Bytes.of(value));
    }

    /** Removes the rules. */
    @Override
    public void close() {
        if (tables != null) {
            tables.close();
            tables = null;
        }
    }
}
