package io.aplomb.databases.model;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A setting of a replica set. In a path, {@code {node}} stands for the name of each node. */
public enum Option {
    PORT("", Syntax.PORT, "the servers' TCP port; by default the engine's usual one"),
    LISTEN("all", Syntax.LISTEN, "listen on all addresses, or on the node's cluster address only"),
    ROLE_PORT(
            "",
            Syntax.PORT_OR_OFF,
            "the port of the HTTP checks, or off; by default 8008 for PostgreSQL, else 9200"),
    DATA_DIRECTORY("", Syntax.PATH, "the data directory; by default that of the installed package"),
    PROGRAM_DIRECTORY("", Syntax.PATH, "the directory of the server's programs"),
    CONFIGURATION_FILE("", Syntax.PATH, "the server's own configuration file"),
    DATABASE("", Syntax.NAME, "a database to create for the application"),
    USER("", Syntax.NAME, "a user to create as its owner; by default named like the database"),
    PASSWORD_SECRET("", Syntax.SECRET, "the secret that holds this user's password"),
    GROUP_PORT("4567", Syntax.PORT, "Galera's TCP port; state transfers use the next two"),
    ARBITRATOR(
            "",
            Syntax.NODE,
            "the node that runs Galera's arbitrator, or none; by default a witness"),
    MAX_RETAINED_LOG("4096", Syntax.COUNT, "the MiB of log that are kept for an absent replica"),
    ON_LAST_REPLICA_LOST(
            "continue", Syntax.POLICY, "continue without a replica and alert, or block writes"),
    MAX_LAG("10", Syntax.COUNT, "the seconds of lag above which a replica gets no reads"),
    REPLICA_TIMEOUT("5", Syntax.COUNT, "the seconds for which commits wait for a silent replica"),
    HANG_TIMEOUT("20", Syntax.COUNT, "the seconds after which an unresponsive server is killed"),
    MAX_FAILOVERS("5", Syntax.COUNT, "the failovers in ten minutes after which each is delayed");

    private enum Syntax {
        PORT(
                "[1-9]\\d{0,3}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5]",
                "a port from 1 to 65535"),
        PORT_OR_OFF(PORT.pattern.pattern() + "|off", "a port from 1 to 65535, or off"),
        LISTEN("all|cluster", "all or cluster"),
        PATH("(/[\\w.+@{}-]+)+", "an absolute path without spaces or quotes"),
        NAME("[a-z_][a-z0-9_]{0,31}", "up to 32 lower-case letters, digits and '_'"),
        SECRET("[\\w.-]{1,64}", "the name of a secret"),
        NODE("[\\w.-]{1,253}", "the name of a node, or none"),
        COUNT("[1-9]\\d{0,6}", "a positive whole number"),
        POLICY("continue|block", "continue or block");

        private final Pattern pattern;
        private final String expected;

        Syntax(String pattern, String expected) {
            this.pattern = Pattern.compile(pattern);
            this.expected = expected;
        }
    }

    private final String defaultValue;
    private final Syntax syntax;
    private final String description;

    Option(String defaultValue, Syntax syntax, String description) {
        this.defaultValue = defaultValue;
        this.syntax = syntax;
        this.description = description;
    }

    /** Returns the name that users write, such as {@code max-lag}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the value that applies if none is set, which is empty if the engine decides. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the text for the usage message. */
    public String description() {
        return description;
    }

    /** Returns whether the option may be changed after the setup. */
    public boolean isChangeable() {
        return EnumSet.range(ON_LAST_REPLICA_LOST, MAX_FAILOVERS).contains(this);
    }

    /** Returns whether the option has an effect with an engine. */
    public boolean appliesTo(Engine engine) {
        return engine == Engine.GALERA
                ? this != ON_LAST_REPLICA_LOST
                : this != GROUP_PORT && this != ARBITRATOR;
    }

    /** Returns why a value is invalid, or empty if it is valid. */
    public Optional<String> problem(String value) {
        return syntax.pattern.matcher(value).matches()
                ? Optional.empty()
                : Optional.of(
                        "'%s' is not a valid %s; expected %s"
                                .formatted(value, label(), syntax.expected));
    }
}
