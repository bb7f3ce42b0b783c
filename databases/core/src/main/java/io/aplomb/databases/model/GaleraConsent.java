package io.aplomb.databases.model;

/** The confirmation that the choice of Galera for a new database needs. */
public final class GaleraConsent {
    /** The word that follows {@code --confirm}. */
    public static final String WORD = "galera";

    /** What the administrator accepts. */
    public static final String CONSEQUENCE =
            "Galera can lose acknowledged writes when a crash and a network failure coincide, and its failover can change the values of a new column whose default is uuid() or rand(); the engine mariadb does neither";

    private GaleraConsent() {}
}
