package io.aplomb.monitoring.cli;

import io.aplomb.monitoring.cli.MonOptions.Option;
import java.util.List;

/** Help text of {@code aplomb mon}. */
public final class MonUsage {

    private MonUsage() {}

    /** Returns the option names for shell completion. */
    public static List<String> optionNames() {
        return Option.names().toList();
    }

    static String text() {
        return """
        Usage: aplomb mon [-f] [OPTION...] [FILE]
        Monitors services. Accepts the command line, the configuration and the scripts of Mon.

          -c FILE           the configuration (default: /etc/mon/mon.cf)
          -f                run in the background
          --check           validate the configuration and exit
          --state DIR       directory for measurements (default: mon in $APLOMB_STATE, else
                            /var/lib/aplomb/mon; under the home directory unless run as root)
          -s DIR, -a DIR    search paths for monitors and alerts, separated by ':'
          -b DIR, -B DIR    base directories of the scripts and of the configuration
          -D DIR, -L DIR    directories passed to scripts as MON_STATEDIR and MON_LOGDIR
          -A FILE           file whose trap section lists the authorized senders
          -t PORT           UDP port for traps (default: 2583)
          -m NUMBER         maximum number of concurrent monitors; 0 for no limit
          -r TIME           spread the first checks over this time
          -P FILE           write the process ID to this file
          -O FACILITY       syslog facility, used in the background (default: daemon)
          -S                start with monitoring stopped
          -d                log every step
          -k, -i, -p        accepted for compatibility with Mon; no effect
          -v, -h            print the version or this text and exit

        HUP reloads the configuration; TERM and INT stop the process. For service status see
        aplomb console; for availability see aplomb availability.\
        """;
    }
}
