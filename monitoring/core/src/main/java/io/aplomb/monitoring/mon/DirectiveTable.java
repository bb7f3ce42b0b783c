package io.aplomb.monitoring.mon;

import io.aplomb.base.BundledText;
import io.aplomb.base.Check;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.Status;
import io.aplomb.monitoring.mon.Directive.Scope;
import java.util.List;
import java.util.Optional;

/** Table of all directives of Mon 1.3.6. */
final class DirectiveTable {

    private static final String RESOURCE = "directives.tsv";
    private static final int COLUMNS = 4;
    private static final List<Directive> ROWS = read();

    private DirectiveTable() {}

    private static List<Directive> read() {
        return BundledText.rows(DirectiveTable.class, RESOURCE).map(DirectiveTable::row).toList();
    }

    private static Directive row(String line) {
        List<String> cells = List.of(line.split("\t", -1));
        Check.argument(cells.size() == COLUMNS, "4 columns wanted: " + line);
        return new Directive(
                Scope.of(cells.get(0)),
                cells.get(1),
                Status.valueOf(cells.get(2)),
                cells.get(3).equals("-") ? "" : cells.get(3));
    }

    /** Returns all directives in table order. */
    public static List<Directive> all() {
        return ROWS;
    }

    /** Returns the directives of a scope. */
    public static List<Directive> in(Scope scope) {
        return ROWS.stream().filter(row -> row.scope() == scope).toList();
    }

    static Optional<Directive> find(Scope scope, String name) {
        return in(scope).stream().filter(row -> row.name().equals(name)).findFirst();
    }

    /** Returns a suggestion for a directive that is unknown in the given scopes. */
    static String advice(String word, List<Scope> scopes) {
        return Suggestions.advice(
                word,
                scopes.stream().flatMap(scope -> in(scope).stream()).map(Directive::name).toList());
    }
}
