package io.aplomb.cache.vcl;

import org.jspecify.annotations.Nullable;

/** The evaluated arguments of one call, by position in the routine's signature. */
final class Arguments {
    private final @Nullable Object receiver;
    private final @Nullable Object[] values;
    private final long givenBits;

    /**
     * @param receiver the object of a method, or the name of the object that a constructor creates
     * @param givenBits has the bit of each argument that the caller wrote
     */
    Arguments(@Nullable Object receiver, @Nullable Object[] values, long givenBits) {
        this.receiver = receiver;
        this.values = values;
        this.givenBits = givenBits;
    }

    <T> T receiver(Class<T> type) {
        if (receiver == null) {
            throw new VclFailure("an object is used before 'new' has created it");
        }
        return type.cast(receiver);
    }

    int count() {
        return values.length;
    }

    boolean given(int index) {
        return (givenBits >> index & 1) != 0;
    }

    @Nullable Object nullable(int index) {
        return values[index];
    }

    /** Returns an argument, and fails the task if it is unset. */
    <T> T get(int index, Class<T> type) {
        Object value = values[index];
        if (value == null) {
            throw new VclFailure("argument " + (index + 1) + " is unset");
        }
        return type.cast(value);
    }

    /** Returns a STRING or an ENUM; an unset string is empty. */
    String text(int index) {
        return values[index] instanceof String text ? text : "";
    }

    /** Returns a BLOB; an unset one is empty. */
    byte[] blob(int index) {
        return values[index] instanceof byte[] bytes ? bytes : new byte[0];
    }

    boolean bool(int index) {
        return get(index, Boolean.class);
    }

    long integer(int index) {
        return get(index, Number.class).longValue();
    }

    double real(int index) {
        return get(index, Number.class).doubleValue();
    }
}
