package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Access to the configuration documents of all machines. Thread-safe; methods block while they
 * contact the machines.
 */
public final class ConfigDocuments {

    /** Supplies the machines. */
    @FunctionalInterface
    public interface MachineSource {
        /** Returns the current machines, this one first. */
        List<MachineDocuments> get() throws IOException;
    }

    private final MachineSource machines;
    private final Consumer<String> warnings;
    private final LongSupplier clockMs;

    /**
     * @param warnings receives a message for each unreachable machine that is skipped
     * @param clockMs a monotonic clock
     */
    public ConfigDocuments(
            MachineSource machines, Consumer<String> warnings, LongSupplier clockMs) {
        this.machines = machines;
        this.warnings = warnings;
        this.clockMs = clockMs;
    }

    /** Returns the documents of all machines that respond. */
    public List<Document> documents() throws IOException {
        List<Document> documents = new ArrayList<>();
        for (MachineDocuments machine : machines.get()) {
            try {
                documents.addAll(machine.documents());
            } catch (IOException unreachable) {
                warnings.accept(
                        "without the configurations of %s: %s"
                                .formatted(machine.name(), unreachable.getMessage()));
            }
        }
        return documents;
    }

    /** Returns the documents of the named machine, or of this one by default. */
    List<Document> documents(Optional<String> name) throws IOException {
        return (name.isEmpty() ? machines.get().getFirst() : machine(name.get())).documents();
    }

    /** See {@link io.aplomb.console.backend.Platform#text}. */
    public String text(DocumentName document, Optional<Integer> version) throws IOException {
        return machine(document).text(document.name(), version);
    }

    /** See {@link io.aplomb.console.backend.Platform#versions}. */
    public List<Version> versions(DocumentName document) throws IOException {
        return machine(document).versions(document.name());
    }

    /** See {@link io.aplomb.console.backend.Platform#check}. */
    public ActionOutcome check(DocumentName document, String text) throws IOException {
        return machine(document).check(document.name(), text);
    }

    private MachineDocuments machine(DocumentName document) throws IOException {
        return machine(document.machine());
    }

    private MachineDocuments machine(String name) throws IOException {
        List<MachineDocuments> all = machines.get();
        for (MachineDocuments machine : all) {
            if (machine.name().equals(name)) {
                return machine;
            }
        }
        throw new IOException(
                "there is no machine '%s'; there are: %s"
                        .formatted(
                                name,
                                String.join(
                                        ", ", all.stream().map(MachineDocuments::name).toList())));
    }

    /**
     * Applies a text to all documents or to none.
     *
     * @param baseVersion the version of the first document that the user edited, in which case the
     *     others must have the same text; {@code 0} to replace any version
     */
    public ActionOutcome apply(
            List<DocumentName> documents, int baseVersion, String text, String author, String why)
            throws IOException {
        List<Rollout.Target> targets = new ArrayList<>();
        for (DocumentName document : documents.stream().distinct().toList()) {
            targets.add(new Rollout.Target(machine(document), document.name()));
        }
        ConfigChange change =
                new ConfigChange(
                        UUID.randomUUID().toString(),
                        baseVersion,
                        text,
                        author,
                        why,
                        documents.stream().map(DocumentName::machine).distinct().toList());
        return new Rollout(targets, change, clockMs).run();
    }
}
