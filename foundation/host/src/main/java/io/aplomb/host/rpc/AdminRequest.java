package io.aplomb.host.rpc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Immutable command line together with the client's environment and terminal size.
 *
 * @param arguments the arguments, starting with the program name, such as {@code pcs} or {@code
 *     crm_mon}
 * @param environment the environment variables that those programs use
 * @param columns the terminal width, or 0 if the output is not a terminal
 * @param rows the terminal height, or 0 if the output is not a terminal
 */
public record AdminRequest(
        List<String> arguments, Map<String, String> environment, int columns, int rows) {

    /** Makes unmodifiable copies of the collections. */
    public AdminRequest {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(new LinkedHashMap<>(environment));
    }

    /** Returns whether the output goes to a terminal. */
    public boolean isTerminal() {
        return columns > 0;
    }

    /** Returns the value of an environment variable, or {@code defaultValue} if it is not set. */
    public String environment(String name, String defaultValue) {
        return environment.getOrDefault(name, defaultValue);
    }
}
