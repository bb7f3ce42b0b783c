package io.aplomb.doctor.hostconfig;

import io.aplomb.base.Check;

/**
 * Something of an operating system that has one text at a time, or is not there.
 *
 * @param name of that kind: a path, {@code net.ipv4.ip_nonlocal_bind}, a user; one of a kind has
 *     none
 */
record Item(Kind kind, String name) {
    Item {
        Check.argument(!name.contains("\n"), "a name is a line");
    }

    /** Kinds of it. */
    enum Kind {
        /** A text file. */
        FILE,
        /** A setting of the running kernel. */
        SETTING,
        /** The openings that this program has made in the running packet filter, a line each. */
        OPENINGS,
        /** How many files a running process may have open, by its number. */
        OPEN_FILES,
        /** A user for programs; its text is the name again. */
        ACCOUNT
    }

    static Item file(String path) {
        return new Item(Kind.FILE, path);
    }

    static Item setting(String name) {
        return new Item(Kind.SETTING, name);
    }

    static Item openings() {
        return new Item(Kind.OPENINGS, "");
    }

    static Item openFiles(int pid) {
        return new Item(Kind.OPEN_FILES, Integer.toString(pid));
    }

    static Item account(String name) {
        return new Item(Kind.ACCOUNT, name);
    }

    /** For people, as the name of a file in a diff. */
    String label() {
        return switch (kind) {
            case FILE -> name;
            case SETTING -> "/proc/sys/" + name.replace('.', '/');
            case OPENINGS -> "packet filter (nft)";
            case OPEN_FILES -> "open files of process " + name;
            case ACCOUNT -> "user " + name;
        };
    }
}
