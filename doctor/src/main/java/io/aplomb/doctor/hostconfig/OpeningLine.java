package io.aplomb.doctor.hostconfig;

import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Opening;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/** An accept rule in a packet filter chain, written as {@code inet filter input tcp 80}. @param chain the family, table and chain @param way the protocol and port */
record OpeningLine(String chain, String way) {
    private static final int CHAIN_WORDS = 3;

    static OpeningLine of(Chain chain, Opening opening) {
        return new OpeningLine(chain.table() + " " + chain.name(), opening.text());
    }

    static OpeningLine read(String line) {
        String[] words = line.split(" ", CHAIN_WORDS + 1);
        return new OpeningLine(words[0] + " " + words[1] + " " + words[2], words[CHAIN_WORDS]);
    }

    String text() {
        return chain + " " + way;
    }

    /** Returns the nft(8) command that inserts the rule. */
    String command() {
        String[] words = way.split(" ");
        String match =
                words.length > 1
                        ? "%s dport %s".formatted(words[0], words[1])
                        : "meta l4proto " + words[0];
        return "insert rule %s %s accept comment \"%s%s\""
                .formatted(chain, match, WantedSystem.MARK, way);
    }

    /** Returns an nft script for boot time. It first creates the tables and chains, because a missing one would make nft reject the machine's whole ruleset. */
    static String script(Collection<String> lines) {
        Set<String> orders = new LinkedHashSet<>();
        for (String line : lines) {
            String chain = read(line).chain;
            orders.add("add table " + chain.substring(0, chain.lastIndexOf(' ')));
            orders.add("add chain " + chain);
        }
        lines.forEach(line -> orders.add(read(line).command()));
        return String.join("\n", orders) + "\n";
    }
}
