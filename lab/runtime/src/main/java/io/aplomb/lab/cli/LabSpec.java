package io.aplomb.lab.cli;

/** The names of the options of {@code aplomb lab}. */
final class LabSpec {
    static final String LAB = "--lab";
    static final String NAME = "--name";
    static final String LOOPBACK = "--loopback";
    static final String DISKS = "--disks";
    static final String EMPTY = "--empty";
    static final String KEEP = "--keep";
    static final String JSON = "--json";
    static final String FOLLOW = "--follow";
    static final String ONE_WAY = "--one-way";
    static final String NETWORK = "--network";
    static final String DELAY = "--delay";

    private LabSpec() {}
}
