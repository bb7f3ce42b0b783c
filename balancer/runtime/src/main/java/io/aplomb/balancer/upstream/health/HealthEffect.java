package io.aplomb.balancer.upstream.health;

/**
 * An action that the owner must perform after a server state change. Effects are applied in order.
 */
public sealed interface HealthEffect {

    /** Syslog severity of a log line. */
    enum Severity {
        NOTICE,
        WARNING,
        ALERT,
        EMERGENCY
    }

    /** The {@code email-alert level} from which a line is also mailed. */
    enum MailLevel {
        ALERT(1),
        NOTICE(5),
        INFO(6),
        NEVER(Integer.MAX_VALUE);

        private final int level;

        MailLevel(int level) {
            this.level = level;
        }

        /** Returns the syslog severity number. */
        public int level() {
            return level;
        }
    }

    /** The counts appended to a log line. */
    enum Suffix {
        PLAIN,
        SERVERS_LEFT,
        SERVERS_ONLINE
    }

    /** Logs a line, using the counts after the change. */
    record Log(Severity severity, String text, Suffix suffix, MailLevel mailLevel)
            implements HealthEffect {

        /** Creates a line that is not mailed. */
        public Log(Severity severity, String text, Suffix suffix) {
            this(severity, text, suffix, MailLevel.NEVER);
        }

        /** Returns the complete line. */
        public String line(BackendCounts counts) {
            return switch (suffix) {
                case PLAIN -> text;
                case SERVERS_LEFT -> text + counts.left();
                case SERVERS_ONLINE -> text + counts.online();
            };
        }
    }

    /** Passes the server's new usability and weight to the balancer. */
    record Republish() implements HealthEffect {}

    /**
     * Limits the server's concurrent requests.
     *
     * @param maxConn 0 for no limit
     */
    record LimitConnections(int maxConn) implements HealthEffect {}

    /** Closes the server's sessions ({@code on-marked-down shutdown-sessions}). */
    record ShutdownSessions() implements HealthEffect {}

    /** Closes the sessions on backup servers ({@code on-marked-up shutdown-backup-sessions}). */
    record ShutdownBackupSessions() implements HealthEffect {}

    /** Redispatches the requests in the server's queue. */
    record RequeuePending() implements HealthEffect {}
}
