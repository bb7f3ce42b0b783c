package io.aplomb.databases.dump;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The clause {@code DEFINER} of MariaDB and MySQL, with which only an administrator can name
 * another account.
 */
public final class Definers {
    private static final String PART =
            "(?:(?:`[^`]*+`)++|(?:'[^']*+')++|(?:\"[^\"]*+\")++|[\\w.%-]++)";

    /** The keywords that can precede the clause, also in comments that the server executes. */
    private static final String BEFORE =
            "(?:\\s|/\\*M?!\\d*|\\*/|CREATE|ALTER|OR\\s+REPLACE|ALGORITHM\\s*=\\s*\\w+)++";

    private static final Pattern CLAUSE =
            Pattern.compile(
                    "(" + BEFORE + ")DEFINER\\s*=\\s*" + PART + "(?:\\(\\)|@" + PART + ")?",
                    Pattern.CASE_INSENSITIVE);

    private Definers() {}

    /** Returns a statement without the clause, so that the user who runs it is the definer. */
    public static String removed(String statement) {
        Matcher clause = CLAUSE.matcher(statement);
        return clause.lookingAt() ? clause.group(1) + statement.substring(clause.end()) : statement;
    }
}
