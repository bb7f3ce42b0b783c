package io.aplomb.databases.server;

import io.aplomb.databases.model.OwnedDatabase;
import java.io.IOException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A table in a database whose owner Aplomb has created. A restore logs in as that owner, because
 * the table can run the owner's code, and because a server that is no longer the primary refuses
 * the owner's writes. No name has a character that needs an escape.
 *
 * @param schema empty if none was named
 */
public record OwnedTable(OwnedDatabase database, String schema, String name) {
    private static final Pattern FORM =
            Pattern.compile("(%1$s)\\.(?:(%1$s)\\.)?(%1$s)".formatted("\\w[\\w-]{0,63}"));

    /** Reads {@code DATABASE[.SCHEMA].TABLE}, and fails unless the owner's password is known. */
    public static OwnedTable parse(String text, Environment environment) throws IOException {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IOException(
                    "--table takes DATABASE.TABLE, with names of letters, digits, '_' and '-'");
        }
        String name = parts.group(1);
        String secret = OwnedDatabase.defaultSecret(environment.settings().name(), name);
        OwnedDatabase database =
                OwnedDatabase.of(environment.settings())
                        .filter(first -> first.name().equals(name))
                        .orElse(new OwnedDatabase(name, name, secret));
        try {
            String _ = environment.secret(database.secret());
        } catch (IOException unknown) {
            throw new IOException(
                    "Aplomb has no password for the database '%s'; check the name, or restore with --into"
                            .formatted(name),
                    unknown);
        }
        return new OwnedTable(
                database, Objects.requireNonNullElse(parts.group(2), ""), parts.group(3));
    }

    /** Returns the error for a table that only a restore by hand can get back. */
    public IOException unsupported(String predicate) {
        return new IOException("the table %s %s; restore with --into".formatted(name, predicate));
    }

    /** Returns the error for a table that the recovered copy lacks. */
    public IOException missing() {
        return new IOException("%s had no table %s at that time".formatted(database.name(), name));
    }
}
