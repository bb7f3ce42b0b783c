package io.aplomb.monitoring.hardware;

import java.util.List;

/**
 * Parser for the files in {@code /proc/net/bonding}. Source: the kernel's "Linux Ethernet Bonding
 * Driver HOWTO", section 4.1.
 */
public final class Bonds {
    private static final String MEMBER = "Slave Interface: ";

    private Bonds() {}

    /**
     * Returns the health of a bond.
     *
     * @param minLinks the fewest links of a healthy bond; a card that has disappeared is not listed
     */
    public static DeviceHealth parse(String name, String status, int minLinks) {
        List<String> sections = List.of(status.split("(?m)^(?=" + MEMBER + ")", -1));
        String bond = sections.getFirst();
        List<String> members = sections.subList(1, sections.size());
        List<String> unusable =
                members.stream()
                        .filter(member -> !carriesTraffic(member, bond))
                        .map(member -> field(member, "Slave Interface"))
                        .toList();
        int working = isUp(bond) ? members.size() - unusable.size() : 0;
        int expected = Math.max(minLinks, members.size());
        return new DeviceHealth(
                name,
                DeviceHealth.ofRedundant(working, expected),
                "%d of %d links%s"
                        .formatted(
                                working,
                                expected,
                                unusable.isEmpty()
                                        ? ""
                                        : ", unusable: " + String.join(" ", unusable)));
    }

    /**
     * With IEEE 802.3ad, a link outside the active aggregator is a standby if the switch answers on
     * it, and unusable otherwise.
     */
    private static boolean carriesTraffic(String member, String bond) {
        return isUp(member)
                && (field(member, "Aggregator ID").equals(field(bond, "Aggregator ID"))
                        || !field(member, "Partner Churn State").equals("churned"));
    }

    private static boolean isUp(String section) {
        return field(section, "MII Status").equals("up");
    }

    private static String field(String section, String name) {
        return section.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .findFirst()
                .orElse("");
    }
}
