package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/**
 * The primary that a node replicates from. Immutable.
 *
 * @param node the name of the replica, which it gives as its {@code application_name}
 */
record Upstream(String node, String address, int port, String password) {
    /** The prefix of the replication slots that Aplomb manages. */
    static final String SLOT_PREFIX = "aplomb_";

    private static final int MAX_SLOT_NODE_CHARS = 40;

    /** Returns the server of a node, as the local node reaches it. */
    static Upstream of(Environment environment, String server) throws IOException {
        Settings settings = environment.settings();
        return new Upstream(
                environment.node(),
                environment.address(server),
                settings.port(),
                environment.secret(settings.replicationSecret()));
    }

    /** Returns the name of a node's replication slot. */
    static String slot(String node) {
        String plain = node.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        return plain.equals(node) && plain.length() <= MAX_SLOT_NODE_CHARS
                ? SLOT_PREFIX + node
                : SLOT_PREFIX
                        + plain.substring(0, Math.min(plain.length(), MAX_SLOT_NODE_CHARS))
                        + "_%08x".formatted(node.hashCode());
    }

    /** Returns the libpq connection string for programs, which get the password separately. */
    String connection() {
        return "host=%s port=%d user=%s sslmode=require channel_binding=require connect_timeout=3"
                .formatted(address, port, Session.REPLICATION);
    }

    /**
     * Returns the environment of a program that copies the data. pg_basebackup does not answer the
     * WAL sender while its disk is busy, so the short timeout for standbys must not apply.
     */
    Map<String, String> copyEnvironment() {
        return Map.of("PGPASSWORD", password, "PGOPTIONS", "--wal_sender_timeout=10min");
    }

    /**
     * Returns the parameters that attach a standby. Without the TCP timeout, a sender that blocks
     * on a dead standby keeps its slot, and the checkpoint that must invalidate the slot waits.
     */
    Map<String, String> parameters() {
        return Map.of(
                "primary_conninfo",
                "%s passfile=%s application_name=%s options=--tcp_user_timeout=10000"
                        .formatted(connection(), ConfigurationFiles.PASSWORD_FILE, node),
                "primary_slot_name",
                slot(node));
    }

    @Override
    public String toString() {
        return "Upstream[" + address + "]";
    }
}
