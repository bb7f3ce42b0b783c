package io.aplomb.doctor.facts;

import java.util.List;
import java.util.function.Predicate;

/**
 * What the packet filter does with packets for this machine, as far as it can be told from its
 * rules.
 *
 * @param manager who writes them: {@code nftables}, {@code firewalld}, {@code ufw}; empty for
 *     nobody known
 * @param chains all, those that see packets for this machine among them
 */
public record Firewall(String manager, List<Chain> chains) {

    /** No rules, or none that this user may see. */
    public static final Firewall OPEN = new Firewall("", List.of());

    /** Keeps a copy. */
    public Firewall {
        chains = List.copyOf(chains);
    }

    /**
     * A list of rules.
     *
     * @param table with its family, as nft(8) names it: {@code inet filter}
     * @param input whether packets for this machine come here by themselves
     * @param policy what becomes of a packet that no rule decides about
     */
    public record Chain(
            String table, String name, boolean input, Verdict policy, List<Rule> rules) {
        /** Keeps a copy. */
        public Chain {
            rules = List.copyOf(rules);
        }
    }

    /**
     * A rule: where all conditions hold the verdict counts.
     *
     * @param target the chain of a jump; empty for other verdicts
     * @param handle by which the kernel knows it
     * @param comment that who made it has left
     */
    public record Rule(
            List<Condition> conditions,
            Verdict verdict,
            String target,
            long handle,
            String comment) {
        /** Keeps a copy. */
        public Rule {
            conditions = List.copyOf(conditions);
        }
    }

    /** The same without the rules that match. */
    public Firewall without(Predicate<Rule> some) {
        return new Firewall(
                manager,
                chains.stream()
                        .map(
                                chain ->
                                        new Chain(
                                                chain.table,
                                                chain.name,
                                                chain.input,
                                                chain.policy,
                                                chain.rules.stream()
                                                        .filter(some.negate())
                                                        .toList()))
                        .toList());
    }

    /** What becomes of a packet. */
    public enum Verdict {
        ACCEPT,
        DROP,
        JUMP,
        GOTO,
        RETURN,
        /** The next rule has it. */
        CONTINUE
    }

    /** What a rule asks of a packet. */
    public sealed interface Condition {
        /** The protocol above IP, by its name. */
        record Protocol(List<String> names, boolean negated) implements Condition {
            /** Keeps a copy. */
            public Protocol {
                names = List.copyOf(names);
            }
        }

        /**
         * The port that it is for.
         *
         * @param protocol that has the ports; empty for any that has some
         */
        record Port(String protocol, List<Range> ranges, boolean negated) implements Condition {
            /** Keeps a copy. */
            public Port {
                ranges = List.copyOf(ranges);
            }
        }

        /** Whether it begins a connection, or belongs to one. */
        record State(List<String> names, boolean negated) implements Condition {
            /** Keeps a copy. */
            public State {
                names = List.copyOf(names);
            }
        }

        /** Where it came in. */
        record Interface(List<String> names, boolean negated) implements Condition {
            /** Keeps a copy. */
            public Interface {
                names = List.copyOf(names);
            }
        }

        /** Something else: true of some packets, perhaps. */
        record Other() implements Condition {}
    }

    /** Ports, both ends included. */
    public record Range(int first, int last) {}
}
