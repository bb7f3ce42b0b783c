package io.aplomb.doctor.hostconfig;

import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Opening;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * An opening in a chain of the packet filter: {@code inet filter input tcp 80}.
 *
 * @param chain with family and table
 * @param way protocol and port
 */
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

    /** As nft(8) takes it. */
    String command() {
        String[] words = way.split(" ");
        String match =
                words.length > 1
                        ? "%s dport %s".formatted(words[0], words[1])
                        : "meta l4proto " + words[0];
        return "insert rule %s %s accept comment \"%s%s\""
                .formatted(chain, match, WantedSystem.MARK, way);
    }

    /**
     * A file for the start of the machine. What it is about may not be there then; without the
     * lines that make it, all rules of the machine would be refused.
     */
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
