package io.aplomb.daemon.console;

/** The names of the options and subcommands of {@code aplomb console}. */
final class ConsoleSpec {

    /** The customary port of HAProxy's statistics page, also used in Module 16. */
    static final String DEFAULT_ADDRESS = "127.0.0.1:8404";

    static final String LISTEN = "--listen";
    static final String CERTIFICATE = "--certificate";
    static final String HOST = "--host";
    static final String SNAPSHOT_OPTION = "--snapshot";

    static final String ROTATE = "rotate";
    static final String ADD = "add";
    static final String REMOVE = "remove";
    static final String ROLE = "--role";

    private ConsoleSpec() {}
}
