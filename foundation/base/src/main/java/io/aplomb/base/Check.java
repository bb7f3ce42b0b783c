package io.aplomb.base;

import org.jspecify.annotations.Nullable;

/**
 * Invariant checks that are always enabled. A failed check is a bug in Aplomb or in the caller,
 * never a peer or configuration error, and throws an unchecked exception.
 */
public final class Check {

    private Check() {}

    /**
     * Checks a precondition on an argument.
     *
     * @throws IllegalArgumentException if the condition is false
     */
    public static void argument(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    /**
     * Checks that the component's state permits the operation.
     *
     * @throws IllegalStateException if the condition is false
     */
    public static void state(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message);
        }
    }

    /**
     * Returns the value after checking that it is not null.
     *
     * @throws IllegalStateException if it is null
     */
    public static <T> T present(@Nullable T value, String description) {
        if (value == null) {
            throw new IllegalStateException(description + " is absent");
        }
        return value;
    }

    /**
     * Returns the index after checking its bounds.
     *
     * @throws IndexOutOfBoundsException if it is negative or not less than {@code size}
     */
    public static int index(int index, int size) {
        if (index < 0 || index >= size) {
            throw new IndexOutOfBoundsException("index " + index + " of " + size);
        }
        return index;
    }

    /** Returns an exception for the caller to throw from an unreachable branch. */
    public static IllegalStateException unreachable(String reason) {
        return new IllegalStateException("unreachable: " + reason);
    }
}
