package io.aplomb.platform.cli;

/** The names of the options and subcommands of {@code aplomb app}. */
final class AppSpec {
    static final String FOLLOW = "--follow";
    static final String TEXT = "--text";
    static final String STATUS = "--status";
    static final String SLOWER = "--slower";
    static final String CHECKS = "--checks";
    static final String LINES = "--lines";
    static final String SOURCE = "--source";
    static final String MAINTENANCE = "maintenance";
    static final String PAGE = "--content";

    private AppSpec() {}
}
