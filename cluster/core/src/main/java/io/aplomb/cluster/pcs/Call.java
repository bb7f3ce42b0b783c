package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.List;

/** The context of one command invocation. @param request the original request @param words the remaining positional arguments @param options all options of the command line @param reports the messages for standard error @param cib the working copy of the CIB */
record Call(PcsRequest request, List<String> words, Options options, Reports reports, CibEdit cib) {

    Call {
        words = List.copyOf(words);
    }

    /** Returns a copy without the arguments before the index. */
    Call from(int index) {
        return new Call(request, words.subList(index, words.size()), options, reports, cib);
    }

    /** Returns an argument, or fails with the usage text if it is missing. */
    String word(int index) {
        if (index >= words.size()) {
            throw InvalidCommand.usage();
        }
        return words.get(index);
    }

    /** Fails with the usage text unless the number of arguments is in the range. */
    void expectWords(int atLeast, int atMost) {
        if (words.size() < atLeast || words.size() > atMost) {
            throw InvalidCommand.usage();
        }
    }

    /** Returns whether this is a {@code pcs stonith} command. */
    boolean isOfStonith() {
        return Options.parse(request.words()).words().getFirst().equals("stonith");
    }

    AgentCatalog agents() {
        return request.agents();
    }

    /** Returns the result with the modified CIB, or one that changes nothing if the CIB is unmodified. */
    PcsAnswer done() {
        return done("");
    }

    /** Like {@link #done()}, with text for standard output. */
    PcsAnswer done(String output) {
        Element root = soundRoot();
        return root.equals(request.cib())
                ? printed(output)
                : new PcsAnswer.Changed(root, output, reports.lines());
    }

    /** Returns the modified CIB. @throws InvalidCommand if the command left a dangling reference */
    Element soundRoot() {
        References.requireSound(request.cib(), cib);
        return cib.root();
    }

    PcsAnswer printed(String output) {
        return new PcsAnswer.Printed(output, reports.lines());
    }

    PcsAnswer delegated(RuntimeRequest order) {
        return new PcsAnswer.Delegated(order, reports.lines());
    }
}
