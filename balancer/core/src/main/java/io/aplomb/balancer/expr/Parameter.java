package io.aplomb.balancer.expr;

/**
 * One parameter of a fetch or converter.
 *
 * @param name the name used in messages and documentation
 * @param min the smallest value of a numeric parameter
 * @param max the largest value of a numeric parameter
 */
public record Parameter(String name, ArgumentType type, boolean required, long min, long max) {

    /** Returns a required parameter. */
    public static Parameter required(String name, ArgumentType type) {
        return new Parameter(name, type, true, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Returns an optional parameter. */
    public static Parameter optional(String name, ArgumentType type) {
        return new Parameter(name, type, false, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    /** Returns a copy with the given inclusive bounds. */
    public Parameter within(long lowest, long highest) {
        return new Parameter(name, type, required, lowest, highest);
    }
}
