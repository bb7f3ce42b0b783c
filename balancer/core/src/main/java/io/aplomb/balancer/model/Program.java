package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code program} section (manual 3.7): a process that runs alongside the proxy.
 *
 * @param user null for the proxy's own; likewise {@code group}
 * @param startsOnReload whether a reload restarts it
 */
public record Program(
        String name,
        List<String> command,
        @Nullable String user,
        @Nullable String group,
        boolean startsOnReload) {
    public Program {
        command = List.copyOf(command);
    }
}
