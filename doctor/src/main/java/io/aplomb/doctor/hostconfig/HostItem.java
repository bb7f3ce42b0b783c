package io.aplomb.doctor.hostconfig;

import io.aplomb.base.Check;

/**
 * An operating system object whose state is represented as text, or which is absent.
 *
 * @param name its name within its kind: a path, a sysctl such as {@code net.ipv4.ip_nonlocal_bind},
 *     or a user; empty for singletons
 */
record HostItem(Kind kind, String name) {
    HostItem {
        Check.argument(!name.contains("\n"), "a name must be a single line");
    }

    /** The kinds of item. */
    enum Kind {
        /** A text file. */
        FILE,
        /** A sysctl of the running kernel. */
        SETTING,
        /** The accept rules that Aplomb has added to the running packet filter, one per line. */
        OPENINGS,
        /** The open file limit of a running process, named by PID. */
        OPEN_FILES,
        /** A system user; its content is its name. */
        ACCOUNT
    }

    static HostItem file(String path) {
        return new HostItem(Kind.FILE, path);
    }

    static HostItem setting(String name) {
        return new HostItem(Kind.SETTING, name);
    }

    static HostItem openings() {
        return new HostItem(Kind.OPENINGS, "");
    }

    static HostItem openFiles(int pid) {
        return new HostItem(Kind.OPEN_FILES, Integer.toString(pid));
    }

    static HostItem account(String name) {
        return new HostItem(Kind.ACCOUNT, name);
    }

    /** Returns the name to show in a diff header. */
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
