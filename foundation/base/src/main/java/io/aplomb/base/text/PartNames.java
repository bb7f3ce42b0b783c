package io.aplomb.base.text;

/**
 * The names of a platform's parts in sentences. A platform file names its replica set {@code
 * database}, which would otherwise appear as "database database".
 */
public final class PartNames {
    private PartNames() {}

    /** Returns a phrase such as "database shop", or "the database" if the name is the kind. */
    public static String of(String kind, String name) {
        return name.equals(kind) ? "the " + kind : kind + " " + name;
    }

    /**
     * Returns an English or French message template in which no noun is followed by the name {@code
     * database}. The placeholder stays wherever else it occurs, as in a command.
     */
    public static String adapt(String template, String placeholder, String name) {
        if (!name.equals("database")) {
            return template;
        }
        return template.replace("database " + placeholder, "the database")
                .replace("Database " + placeholder, "The database")
                .replace(" base " + placeholder, " base");
    }
}
