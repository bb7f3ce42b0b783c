package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.List;

/**
 * The context of one command invocation.
 *
 * @param request the original request
 * @param args the remaining positional arguments
 * @param options all options of the command line
 * @param reports the messages for standard error
 * @param cib the working copy of the CIB
 */
record Invocation(
        PcsRequest request, List<String> args, PcsOptions options, Reports reports, CibEdit cib) {

    Invocation {
        args = List.copyOf(args);
    }

    /** Returns a copy without the arguments before the index. */
    Invocation from(int index) {
        return new Invocation(request, args.subList(index, args.size()), options, reports, cib);
    }

    /** Returns an argument, or fails with the usage text if it is missing. */
    String arg(int index) {
        if (index >= args.size()) {
            throw InvalidCommand.usage();
        }
        return args.get(index);
    }

    /** Fails with the usage text unless the number of arguments is in the range. */
    void expectArgs(int atLeast, int atMost) {
        if (args.size() < atLeast || args.size() > atMost) {
            throw InvalidCommand.usage();
        }
    }

    /** Returns whether this is a {@code pcs stonith} command. */
    boolean isStonithCommand() {
        return PcsOptions.parse(request.args()).args().getFirst().equals("stonith");
    }

    AgentCatalog agents() {
        return request.agents();
    }

    /**
     * Returns the result with the modified CIB, or one that changes nothing if the CIB is
     * unmodified.
     */
    PcsResult done() {
        return done("");
    }

    /** Like {@link #done()}, with text for standard output. */
    PcsResult done(String output) {
        Element root = validatedRoot();
        return root.equals(request.cib())
                ? printed(output)
                : new PcsResult.Changed(root, output, reports.lines());
    }

    /**
     * Returns the modified CIB.
     *
     * @throws InvalidCommand if the command left a dangling reference
     */
    Element validatedRoot() {
        ResourceReferences.requireConsistent(request.cib(), cib);
        return cib.root();
    }

    PcsResult printed(String output) {
        return new PcsResult.Printed(output, reports.lines());
    }

    PcsResult delegated(RuntimeRequest runtimeRequest) {
        return new PcsResult.Delegated(runtimeRequest, reports.lines());
    }
}
