package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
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

/** Access to the configuration documents of all machines. Thread-safe; methods block while they contact the machines. */
public final class Documents {

    /** Supplies the machines. */
    @FunctionalInterface
    public interface Machines {
        /** Returns the current machines, this one first. */
        List<Machine> get() throws IOException;
    }

    private final Machines machines;
    private final Consumer<String> warnings;
    private final LongSupplier clockMs;

    /** @param warnings receives a message for each unreachable machine that is skipped @param clockMs a monotonic clock */
    public Documents(Machines machines, Consumer<String> warnings, LongSupplier clockMs) {
        this.machines = machines;
        this.warnings = warnings;
        this.clockMs = clockMs;
    }

    /** Returns the documents of all machines that respond. */
    public List<Document> documents() throws IOException {
        List<Document> documents = new ArrayList<>();
        for (Machine machine : machines.get()) {
            try {
                documents.addAll(machine.documents());
            } catch (IOException silent) {
                warnings.accept(
                        "without the configurations of %s: %s"
                                .formatted(machine.name(), silent.getMessage()));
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
    public Outcome check(DocumentName document, String text) throws IOException {
        return machine(document).check(document.name(), text);
    }

    private Machine machine(DocumentName document) throws IOException {
        return machine(document.machine());
    }

    private Machine machine(String name) throws IOException {
        List<Machine> all = machines.get();
        for (Machine machine : all) {
            if (machine.name().equals(name)) {
                return machine;
            }
        }
        throw new IOException(
                "there is no machine '%s'; there are: %s"
                        .formatted(
                                name, String.join(", ", all.stream().map(Machine::name).toList())));
    }

    /** Applies a text to all documents or to none. @param seen the version of the first document that the user edited, in which case the others must have the same text; {@code 0} to replace any version */
    public Outcome apply(
            List<DocumentName> documents, int seen, String text, String author, String why)
            throws IOException {
        List<Rollout.Place> places = new ArrayList<>();
        for (DocumentName document : documents.stream().distinct().toList()) {
            places.add(new Rollout.Place(machine(document), document.name()));
        }
        Change change =
                new Change(
                        UUID.randomUUID().toString(),
                        seen,
                        text,
                        author,
                        why,
                        documents.stream().map(DocumentName::machine).distinct().toList());
        return new Rollout(places, change, clockMs).run();
    }
}
