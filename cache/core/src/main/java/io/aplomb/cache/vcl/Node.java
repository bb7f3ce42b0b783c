package io.aplomb.cache.vcl;

import static java.util.Objects.requireNonNullElse;

import org.jspecify.annotations.Nullable;

/**
 * A compiled expression. The nested interfaces return the common types without boxing. Nodes are
 * immutable and are shared by all event loops.
 */
@FunctionalInterface
interface Node {
    @Nullable Object value(Task task);

    /** A STRING, which is null if it is unset. */
    @FunctionalInterface
    interface Text extends Node {
        @Nullable String text(Task task);

        @Override
        default @Nullable Object value(Task task) {
            return text(task);
        }

        default String orEmpty(Task task) {
            return requireNonNullElse(text(task), "");
        }
    }

    @FunctionalInterface
    interface Bool extends Node {
        boolean test(Task task);

        @Override
        default Object value(Task task) {
            return test(task);
        }
    }

    @FunctionalInterface
    interface Int extends Node {
        long integer(Task task);

        @Override
        default Object value(Task task) {
            return integer(task);
        }
    }

    @FunctionalInterface
    interface Real extends Node {
        double real(Task task);

        @Override
        default Object value(Task task) {
            return real(task);
        }
    }
}
