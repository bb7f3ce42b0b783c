package io.aplomb.databases.mysql;

import io.aplomb.databases.mysql.DataDirectory.Marker;
import java.io.IOException;

/**
 * The global variable {@code innodb_strict_mode}, which is off while a server replicates. The log
 * does not say that a session had turned it off, so the applier would refuse a table that the
 * primary has accepted. The variable must stay off, because each thread of the applier copies it
 * only when it first uses InnoDB.
 */
record StrictMode(Instance instance) {
    static final String VARIABLE = "innodb_strict_mode";

    /** Turns the mode off, before the applier starts. */
    void suspend(Session session) throws IOException, InterruptedException {
        if (session.holds("@@global." + VARIABLE)) {
            instance.data().write(Marker.STRICT_MODE, "ON");
            session.execute("SET GLOBAL %s = OFF".formatted(VARIABLE));
        }
    }

    boolean isSuspended() {
        return instance.data().has(Marker.STRICT_MODE);
    }

    /** Undoes {@link #suspend}, before the server accepts writes. */
    void resume(Session session) throws IOException {
        if (isSuspended()) {
            session.execute("SET GLOBAL %s = ON".formatted(VARIABLE));
            forget();
        }
    }

    /** Forgets the suspension, before a start at which the server reads its options again. */
    void forget() throws IOException {
        if (isSuspended()) {
            instance.data().remove(Marker.STRICT_MODE);
        }
    }
}
