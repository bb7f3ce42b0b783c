package io.aplomb.monitoring.cli;

import io.aplomb.monitoring.cli.MonOptions.Option;
import java.util.List;

/** The help of {@code aplomb mon}. */
public final class MonUsage {

    private MonUsage() {}

    /** For completion. */
    public static List<String> optionNames() {
        return Option.names().toList();
    }

    static String text() {
        return """
        Usage: aplomb mon [-f] [OPTION...] [FILE]
        Looks after services: takes the command line, the configuration and the scripts of Mon.

          -c FILE           the configuration (default: /etc/mon/mon.cf)
          -f                go into the background
          --check           read the configuration, say what is wrong, end
          --state DIR       where what was measured is kept (default: mon in $APLOMB_STATE, else
                            /var/lib/aplomb/mon; one in the home for others than root)
          -s DIR, -a DIR    where Mon's monitors and alerts are; several with ':' between them
          -b DIR, -B DIR    base folder of the scripts, and of the configuration
          -D DIR, -L DIR    folders that scripts are told: MON_STATEDIR, MON_LOGDIR
          -A FILE           whose traps are taken: its trap section
          -t PORT           where traps come in (UDP; default: 2583)
          -m NUMBER         so many monitors run at once; 0 for any number
          -r TIME           the first questions are asked within this time
          -P FILE           write the process id there
          -O FACILITY       of syslog, to which it logs in the background (default: daemon)
          -S                begin without asking anybody
          -d                log every step
          -k, -i, -p        taken, as Mon takes them; without effect here
          -v, -h            print the version, this text, and end

        HUP has it read the configuration again, TERM and INT end it. How services are:
        aplomb console; how available they were: aplomb availability.\
        """;
    }
}
