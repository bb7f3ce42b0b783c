package io.aplomb.balancer.nginx.syntax;

import io.aplomb.base.config.ConfigToken;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One directive: a name, its arguments and an optional block.
 *
 * @param block null for a directive that ends with a semicolon
 */
public record Directive(
        ConfigToken name, List<ConfigToken> arguments, @Nullable List<Directive> block) {

    public Directive {
        arguments = List.copyOf(arguments);
        block = block == null ? null : List.copyOf(block);
    }

    /** Returns whether the directive has this name. */
    public boolean is(String other) {
        return name.is(other);
    }

    /** Returns the directives in the block, or an empty list if there is no block. */
    public List<Directive> inside() {
        return block == null ? List.of() : block;
    }

    /** Returns the text of an argument by zero-based index, or an empty string past the end. */
    public String text(int index) {
        return index < arguments.size() ? arguments.get(index).text() : "";
    }

    /**
     * Returns an argument or, if it is missing, the name, so that diagnostics always have a
     * position.
     */
    public ConfigToken at(int index) {
        return index < arguments.size() ? arguments.get(index) : name;
    }
}
