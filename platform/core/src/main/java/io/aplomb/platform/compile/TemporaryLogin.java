package io.aplomb.platform.compile;

import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.databases.model.OwnedDatabase;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The variables with which a program logs in to PostgreSQL while the password of its database's
 * owner changes: the temporary user, and the previous password. Immutable.
 *
 * <p>A definition no longer shows where {@code ${DATABASE_USER}} has been expanded, and the owner
 * has the name of its database. The user is therefore replaced only in a variable whose name says
 * that it is a database's user, and in a URL or a connection string that has the password.
 */
public record TemporaryLogin(OwnedDatabase database) {
    private static final String ENVIRONMENT = "environment";

    /** One assignment, as a shell reads it. */
    private static final Pattern WORD = Pattern.compile("(?:'[^']*+'|\"'\"|[^\\s'\"]++)++");

    private static final String USER_VARIABLE =
            "(?i:(?:\\w*_)?(?:DB|DATABASE|DATASOURCE|PG|POSTGRES|POSTGRESQL|SQL)_*USER(?:NAME)?)";

    /** Returns whether a definition has the owner's password, or the previous one. */
    public boolean concerns(Definition definition) {
        Set<String> secrets = SecretReferences.in(variables(definition));
        return secrets.contains(database.secret()) || secrets.contains(database.previousSecret());
    }

    /** Returns a definition with the temporary login. It may have that already. */
    public Definition addedTo(Definition definition) {
        return with(
                definition,
                WORD.matcher(variables(definition))
                        .replaceAll(word -> Matcher.quoteReplacement(switched(word.group()))));
    }

    private String switched(String assignment) {
        String owner = Pattern.quote(database.user());
        String user = database.temporaryUser();
        if (!SecretReferences.in(assignment).contains(database.secret())) {
            return assignment.replaceFirst("^(" + USER_VARIABLE + "=)" + owner + "$", "$1" + user);
        }
        String switched = assignment;
        for (String password :
                List.of(
                        SecretReferences.to(database.secret()),
                        SecretReferences.inUrl(database.secret()))) {
            switched =
                    switched.replace(
                            "//" + database.user() + ":" + password, "//" + user + ":" + password);
        }
        return renamed(
                switched.replaceAll(
                        "(?i:\\b(user(?:name)?=))" + owner + "(?![\\w@.-])", "$1" + user),
                database.secret(),
                database.previousSecret());
    }

    /** Returns the definition that {@link #addedTo} was given. */
    public Definition removedFrom(Definition definition) {
        return with(
                definition,
                renamed(
                        variables(definition)
                                .replaceAll(
                                        "\\b" + Pattern.quote(database.temporaryUser()) + "\\b",
                                        database.user()),
                        database.previousSecret(),
                        database.secret()));
    }

    private static String renamed(String text, String secret, String other) {
        return text.replace(SecretReferences.to(secret), SecretReferences.to(other))
                .replace(SecretReferences.inUrl(secret), SecretReferences.inUrl(other));
    }

    private static String variables(Definition definition) {
        return definition.parameters().getOrDefault(ENVIRONMENT, "");
    }

    private static Definition with(Definition definition, String variables) {
        return definition.withParameters(Map.of(ENVIRONMENT, variables));
    }
}
