package io.aplomb.cluster.cli.simulate;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The options of {@code aplomb simulate}: those of {@code crm_simulate} plus Aplomb's own.
 *
 * <p>Source: crm_simulate(8) of Pacemaker 2.1.5.
 */
enum SimulateOption {
    XML_FILE("-x", "--xml-file", "FILE", "read the state from this file"),
    XML_PIPE("-p", "--xml-pipe", "", "read the state from standard input"),
    RUN("-R", "--run", "", "show what would be done"),
    SIMULATE("-S", "--simulate", "", "simulate the transition and show the resulting state"),
    IN_PLACE("-X", "--in-place", "", "like -S, and write the result back to the file"),
    SHOW_SCORES("-s", "--show-scores", "", "show the placement scores"),
    SHOW_UTILIZATION("-U", "--show-utilization", "", "show total and remaining capacities"),
    QUIET("-Q", "--quiet", "", "print only the scores, if requested"),
    TEXT_FANCY("", "--text-fancy", "", "use titles and bullets even with -s and -U"),
    TIME("-t", "--set-datetime", "TIME", "decide as of this time (ISO 8601)"),
    NODE_UP("-u", "--node-up", "NODE", "simulate that this node comes online"),
    NODE_DOWN("-d", "--node-down", "NODE", "simulate that this node shuts down"),
    NODE_FAIL("-f", "--node-fail", "NODE", "simulate that this node fails"),
    OP_INJECT("-i", "--op-inject", "RESULT", "inject a result such as vip_monitor_10000@node1=7"),
    RESOURCE_FAIL(
            "",
            "--resource-fail",
            "RESOURCE",
            "simulate a monitor failure where the resource runs"),
    OP_FAIL("-F", "--op-fail", "RESULT", "give an operation this result if it is simulated"),
    QUORUM("-q", "--quorum", "BOOL", "set whether the cluster has quorum"),
    WATCHDOG("-w", "--watchdog", "BOOL", "set whether there is a watchdog"),
    TICKET_GRANT("-g", "--ticket-grant", "TICKET", "grant this ticket"),
    TICKET_REVOKE("-r", "--ticket-revoke", "TICKET", "revoke this ticket"),
    TICKET_STANDBY("-b", "--ticket-standby", "TICKET", "put this ticket in standby"),
    TICKET_ACTIVATE("-e", "--ticket-activate", "TICKET", "activate this ticket"),
    SAVE_INPUT("-I", "--save-input", "FILE", "write the input state with the requested changes"),
    SAVE_OUTPUT("-O", "--save-output", "FILE", "write the resulting state"),
    SAVE_GRAPH("-G", "--save-graph", "FILE", "write the transition graph as XML"),
    SAVE_DOT("-D", "--save-dotfile", "FILE", "write the transition graph in the DOT language"),
    ALL_ACTIONS("-a", "--all-actions", "", "with -D: include actions that will not be executed"),
    PLAN("", "--plan", "", "tabulate the effect of losing each node and each pair"),
    BATCH("", "--batch", "", "run one simulation per line of standard input"),
    LANGUAGE("", "--lang", "en|fr", "the language of --plan"),
    VERBOSE("-V", "--verbose", "", "accepted for compatibility with crm_simulate; no effect"),
    OUTPUT_AS("", "--output-as", "text", "only text is supported, not XML"),
    HELP("-h", "--help", "", "print this help and exit");

    private final String letter;
    private final String longName;
    private final String value;
    private final String description;

    SimulateOption(String letter, String longName, String value, String description) {
        this.letter = letter;
        this.longName = longName;
        this.value = value;
        this.description = description;
    }

    /** Returns whether the option takes a value. */
    boolean takesValue() {
        return !value.isEmpty();
    }

    String longName() {
        return longName;
    }

    static Optional<SimulateOption> ofLetter(char letter) {
        return Arrays.stream(values()).filter(each -> each.letter.equals("-" + letter)).findFirst();
    }

    static Optional<SimulateOption> ofLongName(String longName) {
        return Arrays.stream(values()).filter(each -> each.longName.equals(longName)).findFirst();
    }

    static List<String> longNames() {
        return Arrays.stream(values()).map(SimulateOption::longName).toList();
    }

    /** Returns the option's line in the help text. */
    String help() {
        String names = letter.isEmpty() ? "    " + longName : letter + ", " + longName;
        return "  %-32s %s".formatted(value.isEmpty() ? names : names + ' ' + value, description);
    }
}
