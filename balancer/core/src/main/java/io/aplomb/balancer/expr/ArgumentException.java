package io.aplomb.balancer.expr;

/** Signals an invalid argument of a fetch or converter. The message is shown to the operator. */
public final class ArgumentException extends Exception {

    private final int index;

    /** Creates an exception for the argument at the given zero-based index. */
    public ArgumentException(int index, String reason) {
        super(reason, null, false, false);
        this.index = index;
    }

    /** Returns the zero-based index of the invalid argument. */
    public int index() {
        return index;
    }
}
