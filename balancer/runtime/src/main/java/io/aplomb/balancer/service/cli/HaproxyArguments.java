package io.aplomb.balancer.service.cli;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * HAProxy's command line, read.
 *
 * @param files {@code -f} and what follows {@code --}, in order, folders not yet expanded
 * @param flags the options without argument that were given
 * @param debugFlags options that begin with {@code -d} and have no entry of their own; those that
 *     tune HAProxy's engine have no effect
 * @param masterSockets each {@code -S}: an address, then options of a bind line, divided by commas
 * @param formerSocket {@code -x}: the runtime socket of the process whose listening sockets are
 *     taken over
 * @param formerPids the pids after {@code -sf} or {@code -st}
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
        List<Integer> formerPids) {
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
     * {@code -d}, {@code -db} and {@code -Ws} win over {@code -D} and the configuration's {@code
     * daemon}.
     */
    boolean foreground() {
        return has(HaproxyOption.DEBUG)
                || has(HaproxyOption.FOREGROUND)
                || has(HaproxyOption.MASTER_SYSTEMD);
    }

    /** Whether HAProxy would have a master process. */
    boolean master() {
        return has(HaproxyOption.MASTER) || has(HaproxyOption.MASTER_SYSTEMD);
    }

    /** {@code -V} wins over {@code -q} and the configuration's {@code quiet}. */
    boolean quiet(boolean configured) {
        return (configured || has(HaproxyOption.QUIET)) && !has(HaproxyOption.VERBOSE);
    }
}
