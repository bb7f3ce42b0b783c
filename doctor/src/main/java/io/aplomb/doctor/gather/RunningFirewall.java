package io.aplomb.doctor.gather;

import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import java.io.IOException;
import java.util.List;

/** Reads the active packet filter rules. */
public final class RunningFirewall {
    /** The daemon keeps this table itself, and would discard a rule that is added to it. */
    private static final String PLATFORM_TABLE = "inet aplomb-platform";

    private RunningFirewall() {}

    /**
     * Returns the rules; there are none if nft(8) is not installed.
     *
     * @throws IOException if this user may not read them
     */
    public static Firewall read() throws IOException {
        List<Chain> chains =
                CommandOutput.of("nft", "-j", "list", "ruleset")
                        .map(FirewallReader::read)
                        .orElse(List.of())
                        .stream()
                        .filter(chain -> !chain.table().equals(PLATFORM_TABLE))
                        .toList();
        return new Firewall(manager(chains), chains);
    }

    private static String manager(List<Chain> chains) {
        if (chains.isEmpty()) {
            return "";
        }
        if (chains.stream().anyMatch(each -> each.table().endsWith(" firewalld"))) {
            return "firewalld";
        }
        return chains.stream().anyMatch(each -> each.name().startsWith("ufw-"))
                ? "ufw"
                : "nftables";
    }
}
