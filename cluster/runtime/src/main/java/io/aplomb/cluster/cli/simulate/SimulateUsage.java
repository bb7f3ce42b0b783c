package io.aplomb.cluster.cli.simulate;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Help text of {@code aplomb simulate}. */
public final class SimulateUsage {
    /** One-line description. */
    public static final String ABOUT =
            "Runs the scheduler offline; accepts the options of Pacemaker's crm_simulate.";

    private SimulateUsage() {}

    /** Returns the long option names, for shell completion. */
    public static List<String> optionNames() {
        return SimulateOption.longNames();
    }

    static String text() {
        return Arrays.stream(SimulateOption.values())
                .map(SimulateOption::help)
                .collect(
                        Collectors.joining(
                                "\n",
                                "Usage: aplomb simulate -x cib.xml [OPTION...]\n" + ABOUT + "\n\n",
                                "\n\nWith --batch each line of standard input is\n  cib.xml TAB"
                                        + " output-file TAB options\nand produces one result line, ok or"
                                        + " error:, once its output is written."));
    }
}
