package io.aplomb.host.process;

import io.aplomb.linux.Processes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The environment that a process passes on to its children and to configurations. It lacks the join
 * token, which gives its holder root privileges on the whole cluster.
 */
public final class ChildEnvironment {
    /** The variable that holds the join token. */
    public static final String TOKEN = "APLOMB_TOKEN";

    private ChildEnvironment() {}

    /** Returns a modifiable copy of an environment, without the token. */
    public static Map<String, String> of(Map<String, String> environment) {
        Map<String, String> copy = new HashMap<>(environment);
        copy.remove(TOKEN);
        return copy;
    }

    /** Returns {@link Processes#environment} without the token. */
    public static List<String> entries() throws IOException {
        return Processes.environment().stream()
                .filter(entry -> !entry.startsWith(TOKEN + '='))
                .toList();
    }
}
