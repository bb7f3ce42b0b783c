package io.aplomb.platform.file;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.ClientPolicy;
import io.aplomb.platform.model.Entry;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The reader of the key {@code entry}. Not thread-safe. */
record EntryReader(YamlReader yaml, Value value) {
    private static final String LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

    /** The names that Let's Encrypt puts into one certificate. */
    private static final int MAX_CERTIFICATE_NAMES = 100;

    /**
     * Returns the entry of a site.
     *
     * @param holder the section that has the site's {@code address}
     * @param on the machines that can hold it
     * @param applications those whose names an automatic certificate has by default
     */
    Entry read(
            SiteMachines machines, Value holder, List<String> on, List<Application> applications) {
        IpAddress address = IpAddress.LOOPBACK_V4;
        int prefixBits = 0;
        Optional<Value> written = holder.get("address");
        boolean external = value.flag("external", false);
        if (external && !on.isEmpty()) {
            address = machines.addresses().getOrDefault(on.getFirst(), address);
        } else if (written.isPresent()) {
            address = address(machines, written.get());
            prefixBits = prefixBits(written.get(), address);
        }
        return new Entry(
                address,
                prefixBits,
                on,
                value.text("move"),
                external,
                value.text("check-delay").map(Integer::valueOf),
                value.flag("balancer", true),
                value.flag("cache", false),
                value.text("vcl"),
                // The user's file names the servers of the main site.
                holder.text("haproxy"),
                value.get("tls").flatMap(tls -> tls(tls, applications)),
                holder.get("ipv6").map(second -> ipv6(machines, second, external)),
                clients(external));
    }

    private static IpAddress address(SiteMachines machines, Value written) {
        return machines.address(written, written.text().split("/", 2)[0], "the entry");
    }

    private int prefixBits(Value written, IpAddress address) {
        String[] parts = written.text().split("/", 2);
        int prefixBits = parts.length == 1 ? 0 : Integer.parseInt(parts[1]);
        if (prefixBits > address.widthBits()) {
            yaml.error(
                    written.at(), "the prefix is longer than the address", "write one such as /24");
        } else if (prefixBits > 0 && value.has("move")) {
            yaml.error(
                    written.at(),
                    "a prefix length has no effect with 'move'",
                    "write only the address");
        }
        return prefixBits;
    }

    private Entry.Ipv6 ipv6(SiteMachines machines, Value written, boolean external) {
        boolean any = written.text().equals("any");
        if (any != external) {
            yaml.error(
                    written.at(),
                    external
                            ? "an external entry has no address of its own"
                            : "'any' needs an external entry",
                    external ? "write 'ipv6: any'" : "write a free IPv6 address");
        }
        if (any) {
            return new Entry.Ipv6(Optional.empty(), 0);
        }
        IpAddress address = address(machines, written);
        return new Entry.Ipv6(Optional.of(address), prefixBits(written, address));
    }

    private ClientPolicy clients(boolean external) {
        List<IpNetwork> proxies =
                value.texts("trusted-proxies").stream()
                        .flatMap(text -> network(text).stream())
                        .toList();
        // An external balancer may give its own address to all clients.
        int perAddress = external && proxies.isEmpty() ? 0 : ClientPolicy.DEFAULT_PER_ADDRESS;
        return new ClientPolicy(
                proxies,
                value.flag("proxy-protocol", false),
                limit("connections", perAddress),
                limit("requests", perAddress),
                limit("min-body-rate", ClientPolicy.DEFAULT_BODY_RATE),
                value.get("limits").flatMap(limits -> limits.text("upload-space")));
    }

    private int limit(String key, int defaultValue) {
        return value.get("limits")
                .map(limits -> limits.count(key, defaultValue))
                .orElse(defaultValue);
    }

    private static Optional<IpNetwork> network(String text) {
        return Optional.ofNullable(IpNetwork.parse(text));
    }

    /** Reports invalid proxies, and the keys that another key would leave without effect. */
    void checkKeys(int applications) {
        var _ = NetworkReader.networks(yaml, value.items("trusted-proxies"));
        if (value.flag("external", false)) {
            exclude("'external'", "address", "move");
        } else {
            exclude("an address that moves", "check-delay");
        }
        if (value.flag("proxy-protocol", false) && !value.has("trusted-proxies")) {
            yaml.error(
                    value.at("proxy-protocol"),
                    "'proxy-protocol' needs 'trusted-proxies'",
                    "add it, with the addresses from which the other balancer connects");
        }
        if (!value.flag("balancer", true)) {
            exclude(
                    "'balancer: false'",
                    "external",
                    "on",
                    "ipv6",
                    "tls",
                    "cache",
                    "vcl",
                    "haproxy",
                    "trusted-proxies",
                    "limits");
            if (applications > 1) {
                yaml.error(
                        value.at("balancer"),
                        "without a balancer there can be only one application",
                        "remove 'balancer: false'");
            }
        } else if (value.has("haproxy")) {
            exclude(
                    "your own 'haproxy'",
                    "tls",
                    "cache",
                    "trusted-proxies",
                    "limits",
                    "check-delay");
        } else if (value.has("vcl")) {
            exclude("your own 'vcl'", "cache");
        }
    }

    /** Reports an entry at which no client would arrive. */
    void checkAddress(boolean hasRecoverySite) {
        if (hasRecoverySite && value.has("ipv6")) {
            yaml.error(
                    value.at("ipv6"),
                    "a move to the recovery site changes only one address in the DNS",
                    "remove 'ipv6'");
        }
        boolean external = value.flag("external", false);
        if (!external && !value.has("address")) {
            yaml.error(
                    value.at(),
                    "'entry' needs 'address'",
                    "add it, or 'external: true' behind another balancer or the DNS");
        }
    }

    /** Reports those of some keys that the section has. */
    void exclude(String reason, String... keys) {
        for (String key : keys) {
            // 'tls: none' has no value, and contradicts nothing.
            if (value.get(key).isPresent()) {
                yaml.error(
                        value.at(key),
                        "'%s' has no effect with %s".formatted(key, reason),
                        "remove one of them");
            }
        }
    }

    private Optional<Entry.Tls> tls(Value tls, List<Application> applications) {
        List<String> domains =
                tls.has("domains")
                        ? tls.texts("domains")
                        : applications.stream()
                                .flatMap(application -> application.routing().allHosts().stream())
                                .map(name -> name.toLowerCase(Locale.ROOT))
                                .distinct()
                                .toList();
        boolean named =
                tls.has("domains")
                        || applications.stream()
                                .noneMatch(application -> application.routing().hosts().isEmpty());
        if (tls.has("acme") && domains.stream().anyMatch(Application.Routing::isWildcard)) {
            yaml.error(
                    tls.at(),
                    "'acme' cannot order a certificate for a wildcard",
                    "list the names in 'domains', or use your own 'certificate'");
        }
        if (tls.has("acme") && !tls.has("directory") && domains.size() > MAX_CERTIFICATE_NAMES) {
            yaml.slip(
                    tls.at(),
                    "the certificate would have %d names; the limit of Let's Encrypt is %d"
                            .formatted(domains.size(), MAX_CERTIFICATE_NAMES),
                    "list fewer in 'domains', or use your own 'certificate'");
        }
        if (tls.has("certificate") == tls.has("acme") || (tls.has("acme") && !named)) {
            yaml.error(
                    tls.at(),
                    "'tls' needs either 'certificate', or 'acme' and 'domains'",
                    "write: tls: {acme: admin@example.org, domains: [www.example.org]}");
        }
        if (tls.has("certificate")) {
            new EntryReader(yaml, tls).exclude("'certificate'", "domains", "directory", "ca-file");
        }
        return tls.text("certificate")
                .<Entry.Tls>map(Entry.Certificate::new)
                .or(() -> tls.text("acme").map(contact -> acme(contact, domains, tls)));
    }

    private static Entry.Acme acme(String contact, List<String> domains, Value tls) {
        return new Entry.Acme(
                contact,
                domains,
                tls.text("directory").orElse(LETS_ENCRYPT),
                tls.text("ca-file"),
                true);
    }
}
