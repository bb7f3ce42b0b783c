package io.aplomb.doctor.gather;

import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import java.io.IOException;
import java.util.List;

/** The packet filter as it is now. */
public final class RunningFirewall {
    private RunningFirewall() {}

    /**
     * Without rules where nft(8) is not installed.
     *
     * @throws IOException where this user may not see them
     */
    public static Firewall read() throws IOException {
        List<Chain> chains =
                CommandOutput.of("nft", "-j", "list", "ruleset")
                        .map(FirewallReader::read)
                        .orElse(List.of());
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
