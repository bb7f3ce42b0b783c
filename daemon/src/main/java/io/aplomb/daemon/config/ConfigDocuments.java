package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Document;
import io.aplomb.console.backend.Platform.DocumentName;
import io.aplomb.console.backend.Platform.Version;
import io.aplomb.daemon.config.MachineDocuments.FileStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Access to the configuration documents of all machines. Thread-safe; methods block while they
 * contact the machines.
 */
public final class ConfigDocuments {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    /** Each poll waits up to 5 s. A rollout takes longer than this only without quorum. */
    private static final int MAX_POLLS = 500;

    private static final String CONTINUES =
            "The change continues without this command; see: aplomb config list";

    /** Supplies the machines. */
    @FunctionalInterface
    public interface MachineSource {
        /** Returns the current machines, this one first. */
        List<MachineDocuments> get() throws IOException;
    }

    private final MachineSource machines;
    private final Consumer<String> warnings;

    /**
     * A document, the machine that serves the requests about it, and the machines that a change
     * concerns.
     */
    record Selection(MachineDocuments machine, String document, ChangeRequest.Targets targets) {}

    /**
     * @param warnings receives a message for each unreachable machine that is skipped
     */
    public ConfigDocuments(MachineSource machines, Consumer<String> warnings) {
        this.machines = machines;
        this.warnings = warnings;
    }

    /** Returns the documents of all machines that respond. */
    public List<Document> documents() throws IOException {
        return files().stream()
                .map(FileStatus::document)
                .filter(each -> each.current().number() > 0)
                .toList();
    }

    /** Returns the files of all machines that respond. */
    List<FileStatus> files() throws IOException {
        List<FileStatus> documents = new ArrayList<>();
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

    /**
     * Finds a document on all machines. Asking them also makes each import its new files.
     *
     * @param file a file whose name is the default for the document's; empty for none
     * @param on the machines that the user has named
     */
    Selection select(Optional<String> name, String file, List<String> on) throws IOException {
        for (String named : on) {
            machine(named);
        }
        List<DocumentName> found = new ArrayList<>();
        List<String> responding = new ArrayList<>();
        for (MachineDocuments machine : machines.get()) {
            try {
                machine.documents().forEach(each -> found.add(each.document().name()));
                responding.add(machine.name());
            } catch (IOException unreachable) {
                LOG.debug("{}: {}", machine.name(), unreachable.getMessage());
            }
        }
        String document = choose(found, name, file);
        List<String> users =
                found.stream()
                        .filter(each -> each.name().equals(document))
                        .map(DocumentName::machine)
                        .toList();
        responding.removeAll(users);
        String asked = on.stream().filter(users::contains).findFirst().orElse(users.getFirst());
        return new Selection(machine(asked), document, new ChangeRequest.Targets(on, responding));
    }

    /**
     * Like {@link #select}, but first adds the document to those of the named machines that do not
     * have it yet.
     */
    Selection selectOrAdd(Optional<String> name, String file, List<String> on) throws IOException {
        String wanted = name.orElse(String.valueOf(Path.of(file).getFileName()));
        for (String named : on) {
            MachineDocuments machine = machine(named);
            try {
                machine.add(wanted);
            } catch (IOException unavailable) {
                // A machine that has the file already may be offline, and catches up later.
                warnings.accept("%s: %s".formatted(named, unavailable.getMessage()));
            }
        }
        return select(name, file, on);
    }

    /** Like {@link #select}, for this machine only. */
    Selection selectHere(Optional<String> name, String file) throws IOException {
        MachineDocuments here = machines.get().getFirst();
        List<DocumentName> found =
                here.documents().stream().map(each -> each.document().name()).toList();
        return new Selection(
                here,
                choose(found, name, file),
                new ChangeRequest.Targets(List.of(here.name()), List.of()));
    }

    private static String choose(List<DocumentName> found, Optional<String> name, String file)
            throws IOException {
        List<String> names = found.stream().map(DocumentName::name).distinct().toList();
        String wanted = name.orElse(String.valueOf(Path.of(file).getFileName()));
        if (names.contains(wanted)) {
            return wanted;
        }
        if (names.isEmpty()) {
            throw new IOException(
                    "no running process has a configuration file; put the first one into /etc/aplomb and reload the service or, in a cluster, apply it with --on MACHINE,...");
        }
        if (name.isEmpty() && names.size() == 1) {
            return names.getFirst();
        }
        String all = String.join(", ", names);
        throw new IOException(
                name.isEmpty()
                        ? "name one of " + all
                        : "there is no '%s'; there are: %s".formatted(wanted, all));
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

    MachineDocuments machine(String name) throws IOException {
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
        DocumentName first = documents.getFirst();
        List<String> on = documents.stream().map(DocumentName::machine).toList();
        ChangeRequest request =
                new ChangeRequest(
                        text,
                        0,
                        new ChangeRequest.Targets(on, List.of()),
                        new ChangeRequest.Options(
                                baseVersion, false, ChangeRequest.Options.DEFAULT_WATCH_MS),
                        author,
                        why);
        return change(machine(first), first.name(), request, _ -> {});
    }

    /**
     * Applies a text on the named machines, and adds the document to those that lack it. An empty
     * text removes it.
     *
     * @param watchMs the time for which each machine's health is watched afterwards
     */
    public ActionOutcome put(
            String name, String text, List<String> on, long watchMs, String author, String why)
            throws IOException {
        Selection selection = selectOrAdd(Optional.of(name), "", on);
        ChangeRequest.Options options = new ChangeRequest.Options(0, text.isEmpty(), watchMs);
        ChangeRequest request =
                new ChangeRequest(text, 0, selection.targets(), options, author, why);
        return change(selection.machine(), selection.document(), request, _ -> {});
    }

    /**
     * Begins a rollout and waits for its result.
     *
     * @param steps receives a line for each step that takes long
     */
    static ActionOutcome change(
            MachineDocuments machine,
            String document,
            ChangeRequest request,
            Consumer<String> steps) {
        String change;
        try {
            change = machine.begin(document, request);
        } catch (IOException refused) {
            return new ActionOutcome(false, String.valueOf(refused.getMessage()));
        }
        try {
            String step = "";
            for (int i = 0; i < MAX_POLLS; i++) {
                MachineDocuments.Progress progress = machine.progress(document, change);
                if (progress.finished()) {
                    return progress.outcome();
                }
                if (!step.equals(progress.outcome().text())) {
                    step = progress.outcome().text();
                    steps.accept(document + ": " + step);
                }
            }
            return new ActionOutcome(false, CONTINUES);
        } catch (IOException lost) {
            return new ActionOutcome(false, lost.getMessage() + "\n" + CONTINUES);
        }
    }
}
