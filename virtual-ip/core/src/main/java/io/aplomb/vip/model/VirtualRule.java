package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpNetwork;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Routing policy rule, with the options of {@code ip rule add}.
 *
 * @param from the source network; its prefix length is 0 for any, and its family is that of the
 *     rule
 * @param to the destination network, likewise
 * @param inverted {@code not}: whether the rule applies to the packets that do not match
 * @param tos 0 for any
 * @param inputInterface null for any
 * @param outputInterface null for any
 * @param numbers the numeric settings that are given; always includes the priority
 * @param ranges the ranges that are given
 * @param tracked whether the rule is restored if it is deleted (false for {@code no_track})
 */
public record VirtualRule(
        IpNetwork from,
        IpNetwork to,
        boolean inverted,
        int tos,
        @Nullable String inputInterface,
        @Nullable String outputInterface,
        Action action,
        Map<Setting, Long> numbers,
        Map<RangeSetting, Range> ranges,
        boolean tracked,
        SourcePosition position) {
    public VirtualRule {
        numbers = Collections.unmodifiableMap(new TreeMap<>(numbers));
        ranges = Collections.unmodifiableMap(new TreeMap<>(ranges));
    }

    /** Action of a rule. */
    public enum Action {
        LOOKUP,
        GOTO,
        NOP,
        BLACKHOLE,
        UNREACHABLE,
        PROHIBIT
    }

    /** Setting whose value is an unsigned number. */
    public enum Setting {
        PRIORITY,
        TABLE,
        GOTO,
        FWMARK,
        FWMASK,
        REALMS,
        SUPPRESS_PREFIXLENGTH,
        SUPPRESS_IFGROUP,
        L3MDEV,
        IP_PROTO,
        TUNNEL_ID
    }

    /** Setting whose value is a range. */
    public enum RangeSetting {
        UIDRANGE,
        SPORT,
        DPORT
    }

    /** Inclusive range. */
    public record Range(long first, long last) {}
}
