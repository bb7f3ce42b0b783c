package io.aplomb.databases.server;

/**
 * A reading of a server's counters, which include Aplomb's own sessions.
 *
 * @param active the connections that are running a statement
 * @param total the statements (MariaDB, MySQL) or transactions (PostgreSQL) so far
 */
public record Activity(long connections, long maxConnections, long active, long total) {}
