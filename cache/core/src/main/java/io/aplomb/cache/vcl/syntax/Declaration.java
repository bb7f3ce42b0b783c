package io.aplomb.cache.vcl.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A top-level declaration before type checking. */
public sealed interface Declaration {
    /** Returns the name that is declared. */
    Token name();

    /** {@code import module as name}; without {@code as}, both tokens are the same. */
    record Import(Token name, Token module) implements Declaration {}

    record Sub(Token name, Statement.Block body) implements Declaration {}

    /** A backend; {@code none} is set for {@code backend name none;}. */
    record Backend(Token name, List<Attribute> attributes, boolean none) implements Declaration {}

    record Probe(Token name, List<Attribute> attributes) implements Declaration {}

    /** An access control list. {@code pedantic} forbids host bits outside a mask. */
    record Acl(Token name, boolean pedantic, List<AclEntry> entries) implements Declaration {}

    /** An entry of an ACL; {@code optional} is set if it is written in parentheses. */
    record AclEntry(Token address, @Nullable Token mask, boolean negated, boolean optional) {}

    /** {@code .name = value;}. An inline probe has no value tokens, and its own attributes. */
    record Attribute(Token name, List<Token> value, List<Attribute> nested) {}
}
