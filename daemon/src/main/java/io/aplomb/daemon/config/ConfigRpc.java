package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.daemon.config.MachineDocuments.FileStatus;
import io.aplomb.daemon.config.MachineDocuments.Progress;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The requests for another machine's {@link MachineDocuments}, on both sides. */
public final class ConfigRpc {
    private static final Operation<Empty, FileStatus[]> LIST =
            new Operation<>("files.list", Empty.class, FileStatus[].class);
    private static final Operation<String, Version[]> VERSIONS =
            new Operation<>("files.versions", String.class, Version[].class);
    private static final Operation<VersionOf, String> TEXT =
            new Operation<>("files.text", VersionOf.class, String.class);
    private static final Operation<String, Boolean> ADD =
            new Operation<>("files.add", String.class, Boolean.class);
    private static final Operation<Text, ActionOutcome> CHECK =
            new Operation<>("files.check", Text.class, ActionOutcome.class);
    private static final Operation<Change, String> BEGIN =
            new Operation<>("files.begin", Change.class, String.class);
    private static final Operation<Text, ActionOutcome> OVERRIDE =
            new Operation<>("files.override", Text.class, ActionOutcome.class);
    private static final Operation<String, ActionOutcome> REVERT =
            new Operation<>("files.revert", String.class, ActionOutcome.class);
    static final Operation<ChangeId, Progress> PROGRESS =
            new Operation<>("files.progress", ChangeId.class, Progress.class);

    private record VersionOf(String document, Optional<Integer> version) {}

    private record Text(String document, String text) {}

    private record Change(String document, ChangeRequest request) {}

    record ChangeId(String document, String change) {}

    /** The source of this machine's documents. */
    public interface Source {
        /** Returns the documents as they are now. */
        MachineDocuments get() throws IOException;
    }

    private ConfigRpc() {}

    /**
     * Adds the handlers, and returns the given object.
     *
     * @param machine supplies this machine's documents, once for each request
     */
    public static Operations addHandlers(Operations operations, Source machine) {
        return operations
                .on(LIST, _ -> machine.get().documents().toArray(FileStatus[]::new))
                .on(VERSIONS, document -> machine.get().versions(document).toArray(Version[]::new))
                .on(TEXT, named -> machine.get().text(named.document(), named.version()))
                .on(ADD, document -> machine.get().add(document))
                .on(CHECK, text -> machine.get().check(text.document(), text.text()))
                .on(BEGIN, change -> machine.get().begin(change.document(), change.request()))
                .on(PROGRESS, id -> machine.get().progress(id.document(), id.change()))
                .on(OVERRIDE, text -> machine.get().override(text.document(), text.text()))
                .on(REVERT, document -> machine.get().revert(document));
    }

    /** Returns a proxy for a remote machine. */
    public static MachineDocuments remote(String name, Transport transport) {
        return new Remote(name, transport);
    }

    private record Remote(String name, Transport transport) implements MachineDocuments {
        @Override
        public List<FileStatus> documents() throws IOException {
            return List.of(transport.call(name, LIST, Operation.EMPTY));
        }

        @Override
        public List<Version> versions(String document) throws IOException {
            return List.of(transport.call(name, VERSIONS, document));
        }

        @Override
        public String text(String document, Optional<Integer> version) throws IOException {
            return transport.call(name, TEXT, new VersionOf(document, version));
        }

        @Override
        public boolean add(String document) throws IOException {
            return transport.call(name, ADD, document);
        }

        @Override
        public ActionOutcome check(String document, String text) throws IOException {
            return transport.call(name, CHECK, new Text(document, text));
        }

        @Override
        public String begin(String document, ChangeRequest change) throws IOException {
            return transport.call(name, BEGIN, new Change(document, change));
        }

        @Override
        public Progress progress(String document, String change) throws IOException {
            return transport.call(name, PROGRESS, new ChangeId(document, change));
        }

        @Override
        public ActionOutcome override(String document, String text) throws IOException {
            return transport.call(name, OVERRIDE, new Text(document, text));
        }

        @Override
        public ActionOutcome revert(String document) throws IOException {
            return transport.call(name, REVERT, document);
        }
    }
}
