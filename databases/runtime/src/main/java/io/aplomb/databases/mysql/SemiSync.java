package io.aplomb.databases.mysql;

import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The primary's {@link Quorum}. The server counts the acknowledgement of any replica, so a replica
 * acknowledges only through an account of its own, which exists on the primary only while the node
 * is in the quorum. Not thread-safe.
 */
final class SemiSync {
    private static final Logger LOG = LoggerFactory.getLogger(SemiSync.class);

    /** The longest timeout, 49 days. After it, the server would stop waiting. */
    private static final long TIMEOUT_MS = 0xFFFF_FFFFL;

    private static final Duration ATTACH_LIMIT = Duration.ofSeconds(2);
    private static final Duration LOGIN_LIMIT = Duration.ofSeconds(1);
    private static final String SETTINGS_HOLD =
            "@@rpl_semi_sync_source_timeout = %d AND @@rpl_semi_sync_source_wait_point = 'AFTER_SYNC' AND @@rpl_semi_sync_source_wait_no_replica"
                    .formatted(TIMEOUT_MS);

    /** The quorum of a server that waits, but not reliably. It equals none that is wanted. */
    private static final Quorum UNRELIABLE = new Quorum(Set.of("*"), false);

    private final Environment environment;
    private final Dialect dialect;

    SemiSync(Instance instance) {
        this.environment = instance.environment();
        this.dialect = instance.dialect();
    }

    /** Returns the quorum that is in effect. */
    Quorum quorum(Session session) throws IOException {
        boolean enabled = isEnabled(session);
        if (enabled && !(isWaiting(session) && session.holds(dialect.spell(SETTINGS_HOLD)))) {
            return UNRELIABLE;
        }
        Set<String> accounts = new HashSet<>(accounts(session));
        Clients.list(session).stream()
                .map(Clients.Client::user)
                .filter(user -> user.startsWith(Accounts.VOTER_PREFIX))
                .forEach(accounts::add);
        Map<String, String> nodes = new HashMap<>();
        environment
                .set()
                .members()
                .forEach(each -> nodes.put(Accounts.voter(each.node()), each.node()));
        return new Quorum(
                accounts.stream()
                        .map(each -> nodes.getOrDefault(each, each))
                        .collect(Collectors.toSet()),
                enabled);
    }

    /**
     * Changes the quorum of a server that accepts writes. A request for the global read lock queues
     * behind the commits that wait for a replica, and a change of an account queues behind that
     * request.
     */
    void change(Session session, Quorum quorum) throws IOException, InterruptedException {
        if (!quorum.required()) {
            require(session, false); // it needs no lock
        }
        if (Clients.holdGlobalLock(session)) {
            if (hasWaitingCommit(session)) {
                Clients.cancelGlobalLockRequests(session);
            }
            throw new IOException("a client's global read lock holds up a change of the voters");
        }
        admit(session, quorum.nodes());
        if (quorum.required() && !quorum.nodes().isEmpty() && !isEnabled(session)) {
            // Commits need not wait while the first voter reconnects with its account.
            Poll poll = new Poll(ATTACH_LIMIT);
            while (session.status(dialect.spell("Rpl_semi_sync_source_clients")).equals("0")
                    && poll.pause()) {}
        }
        require(session, quorum.required());
    }

    /**
     * Makes commits wait, or not. Switching it off reports success for the commits that are
     * waiting.
     */
    void require(Session session, boolean required) throws IOException {
        if (required) {
            session.execute(
                    dialect.spell("SET GLOBAL rpl_semi_sync_source_timeout = " + TIMEOUT_MS),
                    dialect.spell("SET GLOBAL rpl_semi_sync_source_wait_point = AFTER_SYNC"),
                    dialect.spell("SET GLOBAL rpl_semi_sync_source_wait_no_replica = ON"));
        }
        if (!required || !isWaiting(session)) {
            session.execute(dialect.spell("SET GLOBAL rpl_semi_sync_source_enabled = OFF"));
        }
        if (required) {
            session.execute(dialect.spell("SET GLOBAL rpl_semi_sync_source_enabled = ON"));
        }
    }

    /** Lets exactly these nodes acknowledge. */
    void admit(Session session, Set<String> nodes) throws IOException, InterruptedException {
        Set<String> wanted = nodes.stream().map(Accounts::voter).collect(Collectors.toSet());
        List<String> existing = accounts(session);
        for (String account : existing) {
            if (!wanted.contains(account)) {
                session.executeUnlogged("DROP USER " + Session.literal(account));
            }
        }
        if (!wanted.containsAll(existing)) {
            awaitLogins(session);
        }
        Clients.disconnect(
                session,
                each ->
                        each.user().startsWith(Accounts.VOTER_PREFIX)
                                && !wanted.contains(each.user()));
        String identified = dialect.identifiedBy(Accounts.password(environment));
        for (String account : wanted) {
            String name = Session.literal(account);
            if (existing.contains(account)) {
                renew(session, "ALTER USER %s %s".formatted(name, identified));
            }
            session.executeUnlogged(
                    "CREATE USER IF NOT EXISTS %s %s REQUIRE SSL".formatted(name, identified),
                    "GRANT REPLICATION SLAVE, %s ON *.* TO %s"
                            .formatted(dialect.connectionPrivilege(), name));
        }
    }

    /**
     * Sets the password of an account that may be left from an earlier time as the primary. MySQL's
     * password history may refuse an unchanged password, which must not prevent a promotion.
     */
    private static void renew(Session session, String statement) {
        try {
            session.executeUnlogged(statement);
        } catch (IOException refused) {
            LOG.debug("cannot set the password of a voter: {}", refused.getMessage());
        }
    }

    /**
     * Waits until the logins that are in progress have ended. A login that began before an account
     * was dropped may still succeed.
     */
    private static void awaitLogins(Session session) throws IOException, InterruptedException {
        Set<Long> begun =
                Clients.list(session).stream()
                        .filter(Clients.Client::isLoggingIn)
                        .map(Clients.Client::id)
                        .collect(Collectors.toSet());
        Predicate<Clients.Client> unfinished =
                each -> each.isLoggingIn() && begun.contains(each.id());
        Poll poll = new Poll(LOGIN_LIMIT);
        while (Clients.list(session).stream().anyMatch(unfinished) && poll.pause()) {}
        Clients.disconnect(session, unfinished);
    }

    /** Returns whether a commit is waiting for a replica now. */
    boolean hasWaitingCommit(Session session) throws IOException {
        String count = session.status(dialect.spell("Rpl_semi_sync_source_wait_sessions"));
        return !count.isEmpty() && !count.equals("0");
    }

    /** Returns a counter that changes whenever a commit is acknowledged. */
    String acknowledgedCommits(Session session) throws IOException {
        return session.status(dialect.spell("Rpl_semi_sync_source_yes_tx"));
    }

    private boolean isEnabled(Session session) throws IOException {
        return session.holds(dialect.spell("@@rpl_semi_sync_source_enabled"));
    }

    /**
     * Returns whether commits wait for a replica. The status is OFF after a timeout, although the
     * setting is still on.
     */
    private boolean isWaiting(Session session) throws IOException {
        return session.status(dialect.spell("Rpl_semi_sync_source_status")).equals("ON");
    }

    /** Returns the accounts with which nodes acknowledge. */
    static List<String> accounts(Session session) throws IOException {
        return session.column(
                "SELECT user FROM mysql.user WHERE LOCATE('%s', user) = 1"
                        .formatted(Accounts.VOTER_PREFIX));
    }
}
