package io.aplomb.sites.model;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A setting of one site. It is not copied to the other. */
public enum SiteOption {
    MAX_LAG("300", Syntax.COUNT, "the seconds of lag above which a standby site sends an alert"),
    SWITCHOVER_TIMEOUT("120", Syntax.COUNT, "the seconds after which a switchover is cancelled"),
    ENTRY_ADDRESS("", Syntax.ADDRESS, "the IP address at which clients reach this site"),
    ENTRY_HOOK("", Syntax.PATH, "a program that sends the clients to this site"),
    DNS_NAME("", Syntax.NAME, "the name that is given the entry address"),
    DNS_SERVER(
            "", Syntax.NAME, "the primary server of its zone; by default that of the SOA record"),
    DNS_PORT("53", Syntax.COUNT, "the port of that server"),
    DNS_TTL("30", Syntax.COUNT, "the seconds for which resolvers keep the address"),
    DNS_KEY("", Syntax.NAME, "the TSIG key, as NAME or ALGORITHM:NAME; the default is hmac-sha256"),
    DNS_SECRET("", Syntax.NAME, "the secret that holds the key, in Base64"),
    DRILL_RESOURCE("", Syntax.NAME, "a disabled resource that runs the application on the copies"),
    DRILL_CHECK("", Syntax.TEXT, "a shell command that succeeds if that application works");

    private enum Syntax {
        COUNT("[1-9]\\d{0,5}", "a positive whole number"),
        ADDRESS("(\\d{1,3}\\.){3}\\d{1,3}|[0-9a-fA-F]*:[0-9a-fA-F:.]+|", "an IP address"),
        PATH("/\\P{Cntrl}+|", "an absolute path"),
        NAME("[\\w.:-]{0,253}", "a name of letters, digits, '_', '.', ':' and '-'"),
        TEXT("\\P{Cntrl}*", "one line");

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

    SiteOption(String defaultValue, Syntax syntax, String description) {
        this.defaultValue = defaultValue;
        this.syntax = syntax;
        this.description = description;
    }

    /** Returns the name that users write, such as {@code max-lag}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the value that applies if none is set, which may be empty. */
    public String defaultValue() {
        return defaultValue;
    }

    /** Returns the text for the usage message. */
    public String description() {
        return description;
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
