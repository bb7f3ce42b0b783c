package io.aplomb.doctor.check;

import io.aplomb.doctor.facts.Firewall;
import io.aplomb.doctor.facts.Firewall.Chain;
import io.aplomb.doctor.facts.Firewall.Condition;
import io.aplomb.doctor.facts.Firewall.Rule;
import io.aplomb.doctor.facts.Opening;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Traces an incoming packet through the firewall rules. Rules may test unknown attributes, such as the sender, so the result can be indeterminate. */
public final class PacketPath {
    /** The kernel's limit on nested chains (NFT_JUMP_STACK_SIZE). */
    private static final int DEEPEST = 16;

    private static final String LOOPBACK = "lo";
    private static final String NEW = "new";

    private final Firewall firewall;
    private final Opening packet;

    /** Whether a rule that might match would accept the packet. */
    private boolean perhaps;

    private PacketPath(Firewall firewall, Opening packet) {
        this.firewall = firewall;
        this.packet = packet;
    }

    /** The result of traversing a chain. */
    private enum End {
        ACCEPTED,
        DROPPED,
        UNDECIDED
    }

    /** Returns the chains that certainly drop the first packet of a new connection; empty if none does. */
    public static List<Chain> barriers(Firewall firewall, Opening opening) {
        List<Chain> barriers = new ArrayList<>();
        for (Chain chain : firewall.chains()) {
            if (chain.input()) {
                PacketPath path = new PacketPath(firewall, opening);
                End end = path.through(chain, 0);
                boolean dropped =
                        end == End.DROPPED
                                || (end == End.UNDECIDED
                                        && chain.policy() == Firewall.Verdict.DROP);
                if (dropped && !path.perhaps) {
                    barriers.add(chain);
                }
            }
        }
        return barriers;
    }

    private End through(Chain chain, int depth) {
        for (Rule rule : chain.rules()) {
            Optional<Boolean> applies = applies(rule.conditions());
            if (applies.isPresent() && !applies.get()) {
                continue;
            }
            boolean sure = applies.isPresent();
            switch (rule.verdict()) {
                case ACCEPT -> {
                    if (sure) {
                        return End.ACCEPTED;
                    }
                    perhaps = true;
                }
                case DROP -> {
                    if (sure) {
                        return End.DROPPED;
                    }
                }
                case RETURN -> {
                    if (sure) {
                        return End.UNDECIDED;
                    }
                }
                case JUMP, GOTO -> {
                    End end = called(rule.target(), chain, depth);
                    if (end == End.ACCEPTED && !sure) {
                        perhaps = true;
                    } else if (sure
                            && (end != End.UNDECIDED || rule.verdict() == Firewall.Verdict.GOTO)) {
                        return end;
                    }
                }
                case CONTINUE -> {
                    // The rule only counts or logs.
                }
            }
        }
        return End.UNDECIDED;
    }

    private End called(String name, Chain from, int depth) {
        if (depth == DEEPEST) {
            return End.UNDECIDED;
        }
        for (Chain chain : firewall.chains()) {
            if (chain.table().equals(from.table()) && chain.name().equals(name)) {
                return through(chain, depth + 1);
            }
        }
        return End.UNDECIDED;
    }

    /** Returns whether all conditions hold; empty if that cannot be determined. */
    private Optional<Boolean> applies(List<Condition> conditions) {
        boolean sure = true;
        for (Condition condition : conditions) {
            Optional<Boolean> holds = holds(condition);
            if (holds.isPresent() && !holds.get()) {
                return holds;
            }
            sure &= holds.isPresent();
        }
        return sure ? Optional.of(true) : Optional.empty();
    }

    private Optional<Boolean> holds(Condition condition) {
        return switch (condition) {
            case Condition.Protocol(var names, var negated) ->
                    Optional.of(names.contains(packet.protocol()) != negated);
            case Condition.Port(var protocol, var ranges, var negated) ->
                    Optional.of(
                            packet.port() > 0
                                    && (protocol.isEmpty() || protocol.equals(packet.protocol()))
                                    && ranges.stream().anyMatch(this::isIn) != negated);
            case Condition.State(var names, var negated) ->
                    Optional.of(names.contains(NEW) != negated);
            // The packet comes from another machine, so not through loopback; the actual interface
            // is unknown.
            case Condition.Interface(var names, var negated) ->
                    names.equals(List.of(LOOPBACK)) ? Optional.of(negated) : Optional.empty();
            case Condition.Other() -> Optional.empty();
        };
    }

    private boolean isIn(Firewall.Range range) {
        return range.first() <= packet.port() && packet.port() <= range.last();
    }
}
