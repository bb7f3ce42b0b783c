package io.aplomb.balancer.service.cli;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The parsed HAProxy command line.
 *
 * @param files the arguments of {@code -f} and those after {@code --}, in order, with directories
 *     not yet expanded
 * @param flags the options given without an argument
 * @param debugFlags other options that start with {@code -d}; those that tune HAProxy's internals
 *     have no effect
 * @param masterSockets the argument of each {@code -S}: an address and bind options, separated by
 *     commas
 * @param formerSocket the argument of {@code -x}: the runtime socket of the process whose listening
 *     sockets are taken over
 * @param formerPids the PIDs after {@code -sf} or {@code -st}
 * @param signal the argument of nginx's {@code -s}
 */
record HaproxyArguments(
        List<String> files,
        Set<HaproxyOption> flags,
        List<String> debugFlags,
        Optional<String> pidFile,
        Optional<String> directory,
        Optional<String> peer,
        Optional<String> condition,
        OptionalInt maxConnections,
        OptionalInt defaultMaxConnections,
        OptionalInt memoryMb,
        List<String> masterSockets,
        Optional<String> formerSocket,
        List<Integer> formerPids,
        Optional<String> signal) {
    HaproxyArguments {
        files = List.copyOf(files);
        flags = Set.copyOf(flags);
        masterSockets = List.copyOf(masterSockets);
        debugFlags = List.copyOf(debugFlags);
        formerPids = List.copyOf(formerPids);
    }

    boolean has(HaproxyOption flag) {
        return flags.contains(flag);
    }

    /**
     * Returns whether {@code -d}, {@code -db} or {@code -Ws} overrides {@code -D} and the
     * configuration's {@code daemon}.
     */
    boolean foreground() {
        return has(HaproxyOption.DEBUG)
                || has(HaproxyOption.FOREGROUND)
                || has(HaproxyOption.MASTER_SYSTEMD);
    }

    /** Returns whether HAProxy would run a master process. */
    boolean master() {
        return has(HaproxyOption.MASTER) || has(HaproxyOption.MASTER_SYSTEMD);
    }

    /**
     * Returns whether to be quiet; {@code -V} overrides {@code -q} and the configuration's {@code
     * quiet}.
     */
    boolean quiet(boolean configured) {
        return (configured || has(HaproxyOption.QUIET)) && !has(HaproxyOption.VERBOSE);
    }
}
