package io.aplomb.databases.server;

import io.aplomb.databases.model.OwnedDatabase;

/**
 * One stage in the change of the password of a database's owner. Until the last stage, clients can
 * also log in with the previous password. Each stage can be repeated. Immutable.
 *
 * @param next the new password; the first stage does not use it
 */
public record PasswordChange(OwnedDatabase database, Stage stage, String previous, String next) {
    /** The stages, in their order. */
    public enum Stage {
        /**
         * PostgreSQL, which has one password for each role, gives the previous password to the
         * {@linkplain OwnedDatabase#temporaryUser temporary user}.
         */
        BEGIN,
        /** The owner gets the new password. MariaDB and MySQL also keep the previous one. */
        CHANGE,
        /** The previous password stops working. Open sessions continue. */
        END
    }

    @Override
    public String toString() {
        return "PasswordChange[%s, %s]".formatted(database.user(), stage);
    }
}
