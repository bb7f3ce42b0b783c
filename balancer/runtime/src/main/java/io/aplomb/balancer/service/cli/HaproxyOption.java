package io.aplomb.balancer.service.cli;

/**
 * The supported options of HAProxy's command line (management.txt section 3).
 *
 * <p>The parser, the usage text and shell completion all use this list.
 */
enum HaproxyOption {
    FILE(
            "-f",
            "FILE|DIR",
            "a configuration file, or a directory of *.cfg files read in lexical"
                    + " order; repeatable"),
    CHECK("-c", "", "check the configuration and exit: 0 if it is valid, 1 if it is not"),
    VERSION("-v", "", "print the version and exit"),
    VERSION_FULL("-vv", "", "print the version, the JVM and the system, and exit"),
    DEBUG("-d", "", "stay in the foreground and print the traffic"),
    FOREGROUND("-db", "", "stay in the foreground"),
    DAEMON("-D", "", "go into the background once everything is open"),
    PID_FILE("-p", "FILE", "write the process id of the serving process to this file"),
    DIRECTORY("-C", "DIR", "the base directory for relative paths"),
    QUIET("-q", "", "print no messages"),
    VERBOSE("-V", "", "print messages even if quiet mode is set elsewhere"),
    MAX_CONNECTIONS("-n", "N", "the connection limit, in place of global maxconn"),
    DEFAULT_MAX_CONNECTIONS("-N", "N", "the connection limit of a proxy that sets no maxconn"),
    MEMORY("-m", "MB", "the memory limit for heap and buffers, half each; at least 64"),
    PEER("-L", "NAME", "the name of this peer; the host's name if not given"),
    ZERO_WARNING("-dW", "", "refuse a configuration that has warnings"),
    MASTER("-W", "", "master mode: one process does the work of master and workers"),
    MASTER_SYSTEMD("-Ws", "", "as -W -db, and notify systemd when it is ready"),
    MASTER_SOCKET("-S", "BIND", "open the master socket at this address; repeatable"),
    FINISH("-sf", "PID...", "once started, let these processes finish their connections and exit"),
    TERMINATE("-st", "PID...", "once started, terminate these processes"),
    TRANSFER(
            "-x",
            "SOCKET",
            "take the listening sockets of the process behind this runtime or master socket"),
    SIGNAL(
            "-s",
            "SIGNAL",
            "nginx.conf only: send stop, quit, reopen or reload to the running process"),
    CONDITION("-cc", "CONDITION", "evaluate it as .if does and exit: 0 true, 1 false, 2 invalid");

    private final String name;
    private final String parameter;
    private final String description;

    HaproxyOption(String name, String parameter, String description) {
        this.name = name;
        this.parameter = parameter;
        this.description = description;
    }

    /** Returns the option as typed, such as {@code "-f"}. */
    String option() {
        return name;
    }

    /** Returns the label of its argument; empty if it takes none. */
    String parameter() {
        return parameter;
    }

    String description() {
        return description;
    }
}
