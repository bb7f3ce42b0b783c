package io.aplomb.daemon.config;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.aplomb.api.platform.Outcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Client and server of the RPC protocol for another machine's documents. A request consists of a verb, the document name and an optional argument; the response is JSON. */
public final class MachineWords {

    /** The name of the RPC service. */
    public static final String NAME = "documents";

    private static final String LIST = "list";
    private static final String VERSIONS = "versions";
    private static final String TEXT = "text";
    private static final String CHECK = "check";
    private static final String BEGIN = "begin";
    private static final String KEEP = "keep";
    private static final String TAKE_BACK = "take-back";

    private static final String IN_FORCE = "";
    private static final Gson GSON = new Gson();

    private MachineWords() {}

    /** The transport to another machine. */
    public interface Line {
        /** Sends a request and returns the response. @throws IOException with a message for the operator */
        String ask(List<String> words) throws IOException;
    }

    /** Handles a request on the target machine. @throws IOException if the request fails, or comes from an incompatible version */
    public static String answer(Machine machine, List<String> words) throws IOException {
        String verb = words.isEmpty() ? "" : words.getFirst();
        if (verb.equals(LIST)) {
            return GSON.toJson(machine.documents());
        }
        if (words.size() < 2) {
            throw unknown(machine);
        }
        String document = words.get(1);
        String more = words.size() > 2 ? words.get(2) : "";
        return GSON.toJson(
                switch (verb) {
                    case VERSIONS -> machine.versions(document);
                    case TEXT ->
                            machine.text(
                                    document,
                                    more.equals(IN_FORCE)
                                            ? Optional.empty()
                                            : Optional.of(Integer.valueOf(more)));
                    case CHECK -> machine.check(document, more);
                    case BEGIN -> machine.begin(document, GSON.fromJson(more, Change.class));
                    case KEEP -> machine.end(document, more, true);
                    case TAKE_BACK -> machine.end(document, more, false);
                    default -> throw unknown(machine);
                });
    }

    private static IOException unknown(Machine machine) {
        return new IOException(machine.name() + " runs another version of this program");
    }

    /** Returns a proxy for a remote machine. */
    public static Machine at(String name, Line line) {
        return new Distant(name, line);
    }

    private record Distant(String name, Line line) implements Machine {

        private <T> T ask(Class<T> type, String... words) throws IOException {
            try {
                T answer = GSON.fromJson(line.ask(List.of(words)), type);
                if (answer != null) {
                    return answer;
                }
            } catch (JsonParseException foreign) {
                throw new IOException(name + " sent an invalid response: " + foreign, foreign);
            }
            throw new IOException(name + " sent an empty response");
        }

        @Override
        public List<Document> documents() throws IOException {
            return Arrays.asList(ask(Document[].class, LIST));
        }

        @Override
        public List<Version> versions(String document) throws IOException {
            return Arrays.asList(ask(Version[].class, VERSIONS, document));
        }

        @Override
        public String text(String document, Optional<Integer> version) throws IOException {
            return ask(String.class, TEXT, document, version.map(String::valueOf).orElse(IN_FORCE));
        }

        @Override
        public Outcome check(String document, String text) throws IOException {
            return ask(Outcome.class, CHECK, document, text);
        }

        @Override
        public Begun begin(String document, Change change) throws IOException {
            return ask(Begun.class, BEGIN, document, GSON.toJson(change));
        }

        @Override
        public Outcome end(String document, String change, boolean keep) throws IOException {
            return ask(Outcome.class, keep ? KEEP : TAKE_BACK, document, change);
        }
    }
}
