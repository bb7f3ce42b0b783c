package io.aplomb.balancer.expr;

/**
 * Definition of a sample fetch method (HAProxy manual, sections 7.3.2 to 7.3.6).
 *
 * @param signature its name, parameters and types
 * @param compiler binds it to its arguments
 */
public record SampleFetch(Signature signature, Compiler compiler) {

    /** Factory that binds a fetch to validated arguments. */
    @FunctionalInterface
    public interface Compiler {

        /**
         * Returns the fetch bound to the arguments.
         *
         * @throws ArgumentException if the arguments are invalid or inconsistent
         */
        CompiledFetch compile(Arguments arguments) throws ArgumentException;
    }
}
