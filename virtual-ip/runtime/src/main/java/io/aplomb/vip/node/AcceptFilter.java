package io.aplomb.vip.node;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.nftables.Batch;
import io.aplomb.linux.nftables.Family;
import io.aplomb.linux.nftables.NfTables;
import io.aplomb.vip.node.AcceptRules.BlockedAddress;
import java.io.Closeable;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packet filter that implements {@code no_accept} for virtual addresses that a Master holds but
 * does not own (Accept_Mode, RFC 9568 section 6.1). All addresses are in one nftables table, which
 * is replaced atomically on each change. This process owns the table, so the kernel removes it when
 * the process exits.
 *
 * <p>Not thread-safe. Requires CAP_NET_ADMIN.
 */
final class AcceptFilter implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(AcceptFilter.class);

    private final String table;
    private final Map<String, List<BlockedAddress>> byOwner = new HashMap<>();
    private @Nullable NfTables tables;
    private boolean installed;

    /** Creates the filter. The table is created only when needed. */
    AcceptFilter(String table) {
        this.table = table;
    }

    /**
     * Verifies kernel support and removes a predecessor's table.
     *
     * @throws SystemCallException with EPROTONOSUPPORT or EOPNOTSUPP if the kernel lacks nf_tables,
     *     or EPERM if another process owns the table
     */
    void prepare() throws SystemCallException {
        open().apply(new Batch().removeTable(Family.INET, table));
        installed = false;
        write(Set.of(new BlockedAddress(IpAddress.v4(0), 0)));
        write(Set.of());
    }

    /** Replaces the set of blocked addresses for one owner. */
    void set(String owner, List<BlockedAddress> refused) {
        List<BlockedAddress> before = byOwner.getOrDefault(owner, List.of());
        if (before.equals(refused)) {
            return;
        }
        if (refused.isEmpty()) {
            byOwner.remove(owner);
        } else {
            byOwner.put(owner, List.copyOf(refused));
        }
        Set<BlockedAddress> all = new LinkedHashSet<>();
        byOwner.values().forEach(all::addAll);
        try {
            write(all);
        } catch (SystemCallException failure) {
            LOG.error("{}: no_accept is not enforced: {}", owner, failure.getMessage());
        }
    }

    private NfTables open() throws SystemCallException {
        NfTables present = tables;
        if (present == null) {
            present = NfTables.open();
            tables = present;
        }
        return present;
    }

    private void write(Set<BlockedAddress> all) throws SystemCallException {
        if (all.isEmpty() && !installed) {
            return;
        }
        try {
            open().apply(batch(all, true));
        } catch (SystemCallException refused) {
            if (refused.errno() != SystemCallException.EOPNOTSUPP) {
                throw refused;
            }
            open().apply(batch(all, false));
        }
        installed = !all.isEmpty();
    }

    private Batch batch(Set<BlockedAddress> all, boolean owned) {
        Batch batch = new Batch();
        if (installed) {
            batch.deleteTable(Family.INET, table);
        }
        if (!all.isEmpty()) {
            Batch _ =
                    owned
                            ? batch.addOwnedTable(Family.INET, table)
                            : batch.addTable(Family.INET, table);
            AcceptRules.fill(batch, table, all);
        }
        return batch;
    }

    /** Removes the filter. */
    @Override
    public void close() {
        NfTables open = tables;
        if (open == null) {
            return;
        }
        try {
            write(Set.of());
        } catch (SystemCallException failure) {
            LOG.error("cannot remove the table {}: {}", table, failure.getMessage());
        }
        open.close();
    }
}
