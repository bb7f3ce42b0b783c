package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.keepalived.keyword.Keyword;
import io.aplomb.vip.keepalived.keyword.KeywordTable;
import io.aplomb.vip.keepalived.keyword.Scope;
import io.aplomb.vip.keepalived.syntax.Block;
import io.aplomb.vip.keepalived.syntax.Statement;
import java.util.List;
import java.util.Optional;

/**
 * Dispatcher for the statements of a block. Checks each keyword against the keyword table and calls
 * its handler from a registry.
 */
final class BlockReader {

    private final KeywordTable table = KeywordTable.standard();
    private final Diagnostics diagnostics;

    BlockReader(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
    }

    /** Parses the block that the line must have. */
    <D> void read(Line line, Registry<D> registry, D draft) throws InvalidLineException {
        read(line.block(), registry, draft);
    }

    <D> void read(Block block, Registry<D> registry, D draft) {
        for (Statement statement : block.statements()) {
            Line line = new Line(statement, diagnostics);
            if (checkKeyword(registry.scope(), line.keyword())) {
                read(line, registry.named(line.keyword().text()), draft);
            }
        }
    }

    /** Parses a block that accepts its own keywords and those of a shared scope. */
    <D> void read(Block block, Registry<D> own, Registry<D> shared, D draft) {
        for (Statement statement : block.statements()) {
            Line line = new Line(statement, diagnostics);
            String keyword = line.keyword().text();
            boolean isShared = table.find(shared.scope(), keyword).isPresent();
            Registry<D> registry = isShared ? shared : own;
            if (checkKeyword(registry.scope(), line.keyword())) {
                read(line, registry.named(keyword), draft);
            }
        }
    }

    private static <D> void read(Line line, Handler<D> handler, D draft) {
        try {
            handler.read(line, draft);
            line.end();
        } catch (InvalidLineException refusal) {
            line.report(refusal, "the line is ignored");
        }
    }

    /** Parses a block in which each statement is a list item. */
    <D> void items(Block block, Handler<D> handler, D draft) {
        for (Statement statement : block.statements()) {
            read(Line.ofList(statement, diagnostics), handler, draft);
        }
    }

    /** Returns whether a keyword takes effect, and reports a diagnostic if it does not. */
    boolean checkKeyword(Scope scope, ConfigToken word) {
        Optional<Keyword> row = table.find(scope, word.text());
        if (row.isEmpty()) {
            reportUnknown(scope, word);
            return false;
        }
        return reportStatus(row.get(), word);
    }

    private boolean reportStatus(Keyword row, ConfigToken word) {
        String name = "'" + row.name() + "'";
        return switch (row.status()) {
            case HONOURED -> true;
            case OBSOLETE -> {
                diagnostics.warning(
                        word.position(), word.width(), name + " is obsolete", row.note());
                yield true;
            }
            case ACCEPTED -> {
                diagnostics.notice(
                        word.position(), word.width(), name + " has no effect: " + row.note());
                yield false;
            }
            case REFUSED -> {
                diagnostics.error(
                        word.position(), word.width(), name + " is not supported", row.note());
                yield false;
            }
        };
    }

    private void reportUnknown(Scope scope, ConfigToken word) {
        String message =
                "'%s' is not one of the %s and is ignored".formatted(word.text(), scope.title());
        Optional<String> near = table.nearest(scope, word.text());
        List<Scope> elsewhere = table.scopesOf(word.text());
        if (near.isEmpty() && elsewhere.isEmpty()) {
            diagnostics.warning(word.position(), word.width(), message);
            return;
        }
        String advice =
                elsewhere.isEmpty()
                        ? "did you mean '" + near.orElseThrow() + "'?"
                        : "it is one of the " + elsewhere.getFirst().title();
        diagnostics.warning(word.position(), word.width(), message, advice);
    }
}
