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

/** The documents of all machines. Any thread; what is asked of machines blocks. */
public final class Documents {

    /** Finds them. */
    @FunctionalInterface
    public interface Machines {
        /** All that there are now, this one first. */
        List<Machine> get() throws IOException;
    }

    private final Machines machines;
    private final Consumer<String> warnings;
    private final LongSupplier clockMs;

    /**
     * @param warnings is told of machines that do not answer where the others are enough
     * @param clockMs any that goes on steadily
     */
    public Documents(Machines machines, Consumer<String> warnings, LongSupplier clockMs) {
        this.machines = machines;
        this.warnings = warnings;
        this.clockMs = clockMs;
    }

    /** Those of all machines that answer. */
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

    /** Those of one machine; of this one where none is named. */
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

    /**
     * Puts a text in force everywhere or nowhere.
     *
     * @param seen the version of the first document that the person had before him; the others have
     *     to have the same text then. {@code 0} for whatever there is.
     */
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
