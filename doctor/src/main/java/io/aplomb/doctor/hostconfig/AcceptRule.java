package io.aplomb.doctor.hostconfig;

import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.RequiredPort;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * An accept rule in a packet filter chain, written as {@code inet filter input tcp 80}.
 *
 * @param chain the family, table and chain
 * @param port the protocol and port, optionally followed by {@code from} and a sender
 */
record AcceptRule(String chain, String port) {
    private static final int CHAIN_TOKENS = 3;

    /** Returns a rule for each sender of a port, or one for all senders. */
    static List<AcceptRule> of(Chain chain, RequiredPort port) {
        String name = chain.table() + " " + chain.name();
        return port.senders().isEmpty()
                ? List.of(new AcceptRule(name, port.text()))
                : port.senders().stream()
                        .filter(sender -> !(sender.contains(":") && name.startsWith("ip ")))
                        .map(sender -> new AcceptRule(name, port.text() + " from " + sender))
                        .toList();
    }

    static AcceptRule read(String line) {
        String[] tokens = line.split(" ", CHAIN_TOKENS + 1);
        return new AcceptRule(tokens[0] + " " + tokens[1] + " " + tokens[2], tokens[CHAIN_TOKENS]);
    }

    String text() {
        return chain + " " + port;
    }

    /** Returns the nft(8) command that inserts the rule. */
    String command() {
        String[] tokens = port.split(" ");
        String match =
                tokens.length > 1
                        ? "%s dport %s".formatted(tokens[0], tokens[1])
                        : "meta l4proto " + tokens[0];
        if (tokens.length > 2) {
            String sender = tokens[tokens.length - 1];
            match = "%s saddr %s %s".formatted(sender.contains(":") ? "ip6" : "ip", sender, match);
        }
        return "insert rule %s %s accept comment \"%s%s\""
                .formatted(chain, match, DesiredHostState.RULE_COMMENT_PREFIX, port);
    }

    /**
     * Returns an nft script for boot time. It first creates the tables and chains, because a
     * missing one would make nft reject the machine's whole ruleset.
     */
    static String script(Collection<String> lines) {
        Set<String> commands = new LinkedHashSet<>();
        for (String line : lines) {
            String chain = read(line).chain;
            commands.add("add table " + chain.substring(0, chain.lastIndexOf(' ')));
            commands.add("add chain " + chain);
        }
        lines.forEach(line -> commands.add(read(line).command()));
        return String.join("\n", commands) + "\n";
    }
}
