package io.aplomb.balancer.observability.stats;

/** The kind of object that a statistics row describes. */
public enum RowKind {
    FRONTEND("Frontend", 0),
    LISTENER("Listener", 3),
    SERVER("Server", 2),
    BACKEND("Backend", 1);

    private final String label;
    private final int number;

    RowKind(String label, int number) {
        this.label = label;
        this.number = number;
    }

    String label() {
        return label;
    }

    /** Returns the letter used in the typed output. */
    char letter() {
        return label.charAt(0);
    }

    /** Returns the value of the {@code type} column. */
    int number() {
        return number;
    }

    /**
     * Returns the type bit for {@code show stat <iid> <type> <sid>}: 1 for frontends, 2 for
     * backends, 4 for servers.
     */
    int mask() {
        return 1 << number;
    }
}
