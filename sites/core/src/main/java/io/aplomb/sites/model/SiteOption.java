package io.aplomb.sites.model;

import io.aplomb.base.Setting;
import io.aplomb.base.ValueSyntax;

/** A setting of one site. It is not copied to the other. */
public enum SiteOption implements Setting {
    MAX_LAG(
            "300",
            ValueSyntax.COUNT,
            "the seconds of lag above which a standby site sends an alert"),
    SWITCHOVER_TIMEOUT(
            "120", ValueSyntax.COUNT, "the seconds after which a switchover is cancelled"),
    ENTRY_ADDRESS(
            "",
            ValueSyntax.ADDRESSES_OR_EMPTY,
            "the IP addresses at which clients reach this site"),
    ENTRY_HOOK("", ValueSyntax.ANY_PATH_OR_EMPTY, "a program that sends the clients to this site"),
    DNS_NAME("", ValueSyntax.NAME_OR_EMPTY, "the name that is given the entry address"),
    DNS_SERVER(
            "",
            ValueSyntax.NAME_OR_EMPTY,
            "the primary server of its zone; by default that of the SOA record"),
    DNS_PORT("53", ValueSyntax.PORT, "the port of that server"),
    DNS_TTL("30", ValueSyntax.COUNT, "the seconds for which resolvers keep the address"),
    DNS_KEY(
            "",
            ValueSyntax.NAME_OR_EMPTY,
            "the TSIG key, as NAME or ALGORITHM:NAME; the default is hmac-sha256"),
    DNS_SECRET("", ValueSyntax.NAME_OR_EMPTY, "the secret that holds the key, in Base64"),
    DRILL_EVERY(
            "off",
            ValueSyntax.INTERVAL_OR_OFF,
            "the interval at which a standby site runs a drill"),
    DRILL_RESOURCE(
            "",
            ValueSyntax.NAME_OR_EMPTY,
            "a disabled resource that runs the application on the copies"),
    DRILL_OUTGOING(
            "",
            ValueSyntax.NETWORKS_OR_ANY,
            "the other hosts to which a platform's applications may connect in a drill, or any"),
    DRILL_CHECK("", ValueSyntax.TEXT, "a shell command that succeeds if that application works");

    private final Spec spec;

    SiteOption(String defaultValue, ValueSyntax syntax, String description) {
        spec = new Spec(defaultValue, syntax, description);
    }

    @Override
    public Spec spec() {
        return spec;
    }
}
