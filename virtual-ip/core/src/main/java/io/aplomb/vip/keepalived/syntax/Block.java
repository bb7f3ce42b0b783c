package io.aplomb.vip.keepalived.syntax;

import java.util.List;

/** Statements enclosed in braces. */
public record Block(List<Statement> statements) {

    public Block {
        statements = List.copyOf(statements);
    }
}
