package io.aplomb.daemon.config;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Client and server of the RPC protocol for another machine's documents. A request consists of a
 * verb, the document name and an optional argument; the response is JSON.
 */
public final class ConfigRpc {

    /** The name of the RPC service. */
    public static final String NAME = "files";

    private static final String LIST = "list";
    private static final String VERSIONS = "versions";
    private static final String TEXT = "text";
    private static final String ADD = "add";
    private static final String CHECK = "check";
    private static final String BEGIN = "begin";
    private static final String PROGRESS = "progress";
    private static final String OVERRIDE = "override";
    private static final String REVERT = "revert";

    private static final String ACTIVE_VERSION = "";
    private static final Gson GSON = new Gson();

    private ConfigRpc() {}

    /** The transport to another machine. */
    public interface Transport {
        /**
         * Sends a request and returns the response.
         *
         * @throws IOException with a message for the operator
         */
        String ask(List<String> arguments) throws IOException;
    }

    /**
     * Handles a request on the target machine.
     *
     * @throws IOException if the request fails, or comes from an incompatible version
     */
    public static String handle(MachineDocuments machine, List<String> arguments)
            throws IOException {
        String verb = arguments.isEmpty() ? "" : arguments.getFirst();
        if (verb.equals(LIST)) {
            return GSON.toJson(machine.documents());
        }
        if (arguments.size() < 2) {
            throw unknown(machine);
        }
        String document = arguments.get(1);
        String argument = arguments.size() > 2 ? arguments.get(2) : "";
        return GSON.toJson(
                switch (verb) {
                    case VERSIONS -> machine.versions(document);
                    case TEXT ->
                            machine.text(
                                    document,
                                    argument.equals(ACTIVE_VERSION)
                                            ? Optional.empty()
                                            : Optional.of(Integer.valueOf(argument)));
                    case ADD -> machine.add(document);
                    case CHECK -> machine.check(document, argument);
                    case BEGIN ->
                            machine.begin(document, GSON.fromJson(argument, ChangeRequest.class));
                    case PROGRESS -> machine.progress(document, argument);
                    case OVERRIDE -> machine.override(document, argument);
                    case REVERT -> machine.revert(document);
                    default -> throw unknown(machine);
                });
    }

    private static IOException unknown(MachineDocuments machine) {
        return new IOException(machine.name() + " runs another version of this program");
    }

    /** Returns a proxy for a remote machine. */
    public static MachineDocuments remote(String name, Transport transport) {
        return new Remote(name, transport);
    }

    private record Remote(String name, Transport transport) implements MachineDocuments {

        private <T> T ask(Class<T> type, String... arguments) throws IOException {
            try {
                T response = GSON.fromJson(transport.ask(List.of(arguments)), type);
                if (response != null) {
                    return response;
                }
            } catch (JsonParseException malformed) {
                throw new IOException(name + " sent an invalid response: " + malformed, malformed);
            }
            throw new IOException(name + " sent an empty response");
        }

        @Override
        public List<FileStatus> documents() throws IOException {
            return Arrays.asList(ask(FileStatus[].class, LIST));
        }

        @Override
        public List<Version> versions(String document) throws IOException {
            return Arrays.asList(ask(Version[].class, VERSIONS, document));
        }

        @Override
        public String text(String document, Optional<Integer> version) throws IOException {
            return ask(
                    String.class,
                    TEXT,
                    document,
                    version.map(String::valueOf).orElse(ACTIVE_VERSION));
        }

        @Override
        public boolean add(String document) throws IOException {
            return ask(Boolean.class, ADD, document);
        }

        @Override
        public ActionOutcome check(String document, String text) throws IOException {
            return ask(ActionOutcome.class, CHECK, document, text);
        }

        @Override
        public String begin(String document, ChangeRequest change) throws IOException {
            return ask(String.class, BEGIN, document, GSON.toJson(change));
        }

        @Override
        public Progress progress(String document, String change) throws IOException {
            return ask(Progress.class, PROGRESS, document, change);
        }

        @Override
        public ActionOutcome override(String document, String text) throws IOException {
            return ask(ActionOutcome.class, OVERRIDE, document, text);
        }

        @Override
        public ActionOutcome revert(String document) throws IOException {
            return ask(ActionOutcome.class, REVERT, document);
        }
    }
}
