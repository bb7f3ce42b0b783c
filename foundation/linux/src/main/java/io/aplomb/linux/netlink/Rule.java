package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpNetwork;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Routing policy rule (ip-rule(8)).
 *
 * @param from the source network; its prefix length is 0 for any, and its family is that of the
 *     rule
 * @param to the destination network, likewise
 * @param inverted whether the rule applies to the packets that do not match
 * @param tos type of service, or 0 for any
 * @param inputInterface null for any
 * @param outputInterface null for any
 * @param attributes the further selectors and arguments: one unsigned number each, or the two ends
 *     of a range
 */
public record Rule(
        IpNetwork from,
        IpNetwork to,
        boolean inverted,
        int tos,
        @Nullable String inputInterface,
        @Nullable String outputInterface,
        Action action,
        Map<Attribute, List<Long>> attributes) {
    public Rule {
        attributes = Map.copyOf(attributes);
    }

    /** {@code FR_ACT_*} of {@code <linux/fib_rules.h>}. */
    public enum Action {
        LOOKUP(1),
        GOTO(2),
        NOP(3),
        BLACKHOLE(6),
        UNREACHABLE(7),
        PROHIBIT(8);

        final int number;

        Action(int number) {
            this.number = number;
        }
    }

    /**
     * Numeric {@code FRA_*} attributes of {@code <linux/fib_rules.h>}, with the size of each
     * number.
     */
    public enum Attribute {
        GOTO(4, 4),
        PRIORITY(6, 4),
        FWMARK(10, 4),
        REALMS(11, 4),
        TUNNEL_ID(12, 8),
        SUPPRESS_IFGROUP(13, 4),
        SUPPRESS_PREFIXLENGTH(14, 4),
        TABLE(15, 4),
        FWMASK(16, 4),
        L3MDEV(19, 1),
        UIDRANGE(20, 4),
        PROTOCOL(21, 1),
        IP_PROTO(22, 1),
        SPORT(23, 2),
        DPORT(24, 2);

        final int type;
        final int sizeBytes;

        Attribute(int type, int sizeBytes) {
            this.type = type;
            this.sizeBytes = sizeBytes;
        }
    }

    /**
     * Returns the arguments with which {@code ip}, including that of busybox, deletes the first
     * rule with this priority, these networks and this table.
     */
    public String deleteCommand() {
        StringBuilder command =
                new StringBuilder(from.address().v6() ? "-6" : "-4").append(" rule del");
        attributes
                .getOrDefault(Attribute.PRIORITY, List.of())
                .forEach(priority -> command.append(" priority ").append(priority));
        command.append(from.prefixBits() == 0 ? "" : " from " + from)
                .append(to.prefixBits() == 0 ? "" : " to " + to);
        attributes
                .getOrDefault(Attribute.TABLE, List.of())
                .forEach(table -> command.append(" table ").append(table));
        return command.toString();
    }
}
