package io.aplomb.vip.cli;

import io.aplomb.vip.cli.VrrpArguments.UsageException;

/**
 * Implementation of {@code --signum} from keepalived(8), which maps a function name to its signal
 * number.
 */
final class SignalNumber {

    private SignalNumber() {}

    static int of(String what) throws UsageException {
        return switch (what) {
            case "STOP" -> 15;
            case "RELOAD" -> 1;
            case "DATA" -> 10;
            case "STATS" -> 12;
            case "JSON" -> throw new UsageException("no signal writes JSON: use --show --json");
            case "STATS_CLEAR", "TDATA" -> throw new UsageException("no signal does " + what);
            default -> throw new UsageException("unknown --signum " + what);
        };
    }
}
