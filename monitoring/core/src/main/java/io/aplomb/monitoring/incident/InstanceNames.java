package io.aplomb.monitoring.incident;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names that a platform file gives to an instance of an application. Its server is {@code
 * APPLICATION/MACHINE-PORT}, and its resource is {@code APPLICATION-MACHINE-PORT}.
 */
final class InstanceNames {

    private static final Pattern SERVER = Pattern.compile("[^/]+/(.+)-\\d+");

    private InstanceNames() {}

    /** Returns the ID of the resource that runs a server. */
    static String resource(String server) {
        return server.replace('/', '-');
    }

    /** Returns the backend of a server. */
    static String backend(String server) {
        return server.split("/", 2)[0];
    }

    /** Returns the machine of a server; empty if its name has another form. */
    static Optional<String> machine(String server) {
        Matcher name = SERVER.matcher(server);
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }

    /** Returns whether a server is named after a machine, with or without a port. */
    static boolean isOn(String server, String machine) {
        return server.endsWith('/' + machine) || machine(server).equals(Optional.of(machine));
    }
}
