package io.aplomb.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The way in which a lab's machines can be isolated on this host. */
public enum IsolationMode {
    /** Namespaces created by this process, which has root's privileges. */
    HERE(List.of(), List.of()),

    /**
     * Namespaces created by a process that is root in an unprivileged user namespace. That process
     * keeps the host's network; the machines have no access to it.
     */
    OWN_USERS(
            List.of("unshare", "--user", "--map-root-user"),
            List.of("--user", "--preserve-credentials")),

    /** No network namespaces; see {@link Lab#onLoopback}. */
    LOOPBACK(List.of(), List.of());

    private final List<String> commandPrefix;
    private final List<String> entryOptions;

    IsolationMode(List<String> commandPrefix, List<String> entryOptions) {
        this.commandPrefix = List.copyOf(commandPrefix);
        this.entryOptions = List.copyOf(entryOptions);
    }

    /** Returns the best available mode; {@link #LOOPBACK} always works. */
    public static IsolationMode best() throws IOException {
        return HostSupport.probe().mode();
    }

    /** Returns the command that runs a program in this mode, with {@link HostSupport#PATH}. */
    public List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(List.of("env", "PATH=" + HostSupport.PATH));
        command.addAll(commandPrefix);
        command.addAll(program);
        return command;
    }

    /** Returns the additional nsenter(1) options needed to enter a machine from outside. */
    public List<String> entryOptions() {
        return entryOptions;
    }
}
