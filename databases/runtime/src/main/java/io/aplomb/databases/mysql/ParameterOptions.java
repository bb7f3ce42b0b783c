package io.aplomb.databases.mysql;

import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The administrator's parameters on the local server. They are options of its command line, which
 * override the option files, so each change needs a restart. Thread-safe.
 */
record ParameterOptions(Instance instance) {
    private Map<String, String> parameters() {
        return instance.environment().settings().parameters();
    }

    /** Returns the options. Aplomb's own must follow them, because the last one applies. */
    List<String> options() {
        return new TreeMap<>(parameters())
                .entrySet().stream()
                        .filter(each -> !each.getValue().isEmpty())
                        .map(each -> "--%s=%s".formatted(each.getKey(), each.getValue()))
                        .toList();
    }

    /** Fails unless each name is that of a global variable. Only a start checks the values. */
    void check(Map<String, String> values) throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT)) {
            for (String name : values.keySet()) {
                if (!name.matches("\\w+")) {
                    throw new IOException("'%s' is not the name of a variable".formatted(name));
                }
                session.execute("DO @@global." + name);
            }
        }
    }

    /** Returns whether the running server was started with other parameters. */
    boolean needsRestart() throws IOException {
        List<String> command =
                instance.find()
                        .flatMap(process -> ProcessTable.find(process.pid()))
                        .map(RunningProcess::commandLine)
                        .orElseThrow(() -> new IOException("the server is not running"));
        Map<String, String> parameters = parameters();
        return !options()
                .equals(
                        command.stream()
                                .filter(each -> parameters.containsKey(name(each)))
                                .toList());
    }

    private static String name(String option) {
        return option.replaceFirst("^--", "").split("=", 2)[0];
    }
}
