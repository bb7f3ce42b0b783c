package io.aplomb.balancer.expr;

/**
 * Definition of a converter (HAProxy manual, section 7.3.1).
 *
 * @param signature its name, parameters and types
 * @param compiler binds it to its arguments
 */
public record Converter(Signature signature, Compiler compiler) {

    /** Factory that binds a converter to validated arguments. */
    @FunctionalInterface
    public interface Compiler {

        /**
         * Returns the converter bound to the arguments.
         *
         * @throws ArgumentException if the arguments are invalid or inconsistent
         */
        CompiledConverter compile(Arguments arguments) throws ArgumentException;
    }
}
