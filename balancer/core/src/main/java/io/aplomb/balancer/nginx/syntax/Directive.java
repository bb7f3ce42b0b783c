package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.config.Word;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One directive: a name, its arguments, and for some a block.
 *
 * @param block null for a directive that ends with a semicolon
 */
public record Directive(Word name, List<Word> arguments, @Nullable List<Directive> block) {

    public Directive {
        arguments = List.copyOf(arguments);
        block = block == null ? null : List.copyOf(block);
    }

    /** Whether it has this name. */
    public boolean is(String other) {
        return name.is(other);
    }

    /** The directives inside; none without a block. */
    public List<Directive> inside() {
        return block == null ? List.of() : block;
    }

    /** The text of an argument, counted from 0; empty past the end. */
    public String text(int index) {
        return index < arguments.size() ? arguments.get(index).text() : "";
    }

    /** The argument, or the name where there is none: a place for what is said about it. */
    public Word at(int index) {
        return index < arguments.size() ? arguments.get(index) : name;
    }
}
