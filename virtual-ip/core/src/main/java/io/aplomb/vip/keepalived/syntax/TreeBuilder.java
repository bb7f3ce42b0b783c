package io.aplomb.vip.keepalived.syntax;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Builder that nests statements into blocks. A block belongs to the statement before its opening
 * brace, on the same or the preceding line.
 */
final class TreeBuilder {

    /** Nesting limit. The grammar needs only five levels. */
    private static final int MAX_DEPTH = 32;

    private final Diagnostics diagnostics;
    private final Deque<Open> open = new ArrayDeque<>();

    /** Tokens of the current statement. */
    private List<Term> terms = new ArrayList<>();

    /** Block whose closing brace has not been read yet. */
    private record Open(SourcePosition position, List<Term> head, List<Statement> statements) {}

    TreeBuilder(Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        open.push(new Open(new SourcePosition("", 0, 0), List.of(), new ArrayList<>()));
    }

    /** Adds an expanded line. */
    void add(SourceText line) {
        List<Token> tokens = Tokenizer.tokens(line, diagnostics);
        if (!tokens.isEmpty() && !(tokens.getFirst() instanceof Token.Open)) {
            endStatement();
        }
        for (Token token : tokens) {
            switch (token) {
                case Token.Text(Term term) -> terms.add(term);
                case Token.Open(SourcePosition position) -> open(position);
                case Token.Close(SourcePosition position) -> close(position);
            }
        }
    }

    private void open(SourcePosition position) {
        if (terms.isEmpty()) {
            diagnostics.warning(position, 1, "a block without a keyword in front of it is ignored");
        }
        if (open.size() > MAX_DEPTH) {
            diagnostics.error(position, 1, "blocks nested more than " + MAX_DEPTH + " deep");
        }
        open.push(new Open(position, terms, new ArrayList<>()));
        terms = new ArrayList<>();
    }

    private void close(SourcePosition position) {
        endStatement();
        if (open.size() == 1) {
            diagnostics.warning(position, 1, "unmatched closing brace", "remove it");
            return;
        }
        closeInnermost();
    }

    private void closeInnermost() {
        Open block = open.pop();
        // Drop blocks beyond the limit, so that recursive traversal cannot overflow the stack.
        if (!block.head().isEmpty() && open.size() <= MAX_DEPTH) {
            open.element()
                    .statements()
                    .add(new Statement(block.head(), new Block(block.statements())));
        }
    }

    private void endStatement() {
        if (!terms.isEmpty()) {
            open.element().statements().add(new Statement(terms, null));
            terms = new ArrayList<>();
        }
    }

    /** Returns the tree, reporting and closing any unclosed blocks. */
    Block finish() {
        endStatement();
        while (open.size() > 1) {
            diagnostics.warning(
                    open.element().position(), 1, "unclosed block", "add a line with }");
            closeInnermost();
        }
        return new Block(open.element().statements());
    }
}
