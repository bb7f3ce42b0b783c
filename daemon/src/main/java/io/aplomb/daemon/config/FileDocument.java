package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.console.backend.Platform.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A versioned configuration file of running processes. Not thread-safe.
 *
 * <pre>
 *  begin:     write "pending" (with the new content) -> replace the file -> reload
 *  commit:    "pending" becomes a version
 *  roll back: restore the old content -> reload -> delete "pending"
 * </pre>
 *
 * An interruption at any step leaves "pending" behind. The first access after its deadline rolls it
 * back, which is idempotent.
 */
final class FileDocument {

    /**
     * The time within which all machines must activate a change. Reloads take seconds; this also
     * bounds how long an operator waits for an automatic rollback.
     */
    static final Duration TIME_TO_CONFIRM = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    private final Path file;
    private final String language;
    private final List<ReloadableProcess> processes;
    private final VersionHistory history;
    private final AtomicFileOperations disk;
    private final InstantSource clock;

    FileDocument(
            Path file,
            String language,
            List<ReloadableProcess> processes,
            VersionHistory history,
            AtomicFileOperations disk,
            InstantSource clock) {
        this.file = file;
        this.language = language;
        this.processes = List.copyOf(processes);
        this.history = history;
        this.disk = disk;
        this.clock = clock;
    }

    /** See {@link io.aplomb.console.backend.Platform.Document#language}. */
    String language() {
        return language;
    }

    /** Returns the active version. */
    Version current() throws IOException {
        return refresh().version();
    }

    /** Returns all versions, newest first. */
    List<Version> versions() throws IOException {
        HistoryEntry _ = refresh();
        return history.entries().stream().map(HistoryEntry::version).toList();
    }

    /** Returns the text of a version, or of the active one. */
    String text(Optional<Integer> version) throws IOException {
        return DocumentEncoding.decode(
                history.content(version.isPresent() ? version.get() : refresh().number()));
    }

    /** Validates a text without applying it. */
    ActionOutcome check(String text) throws IOException {
        return check(DocumentEncoding.encode(text, history.content(refresh().number())));
    }

    private ActionOutcome check(byte[] content) throws IOException {
        List<String> warnings = new ArrayList<>();
        for (ReloadableProcess process : processes) {
            ActionOutcome outcome = process.check(file, content);
            if (!outcome.done()) {
                return outcome;
            }
            if (!warnings.contains(outcome.text())) {
                warnings.add(outcome.text());
            }
        }
        return new ActionOutcome(true, lines(warnings));
    }

    /**
     * Returns the active version, after rolling back an expired change and recording any external
     * edit as a new version.
     */
    private HistoryEntry refresh() throws IOException {
        Optional<HistoryEntry> pending = history.pending();
        if (pending.isPresent() && pending.get().untilMs() <= clock.millis()) {
            LOG.warn(
                    "{}: the change by {} was not confirmed in time and is taken back",
                    file,
                    pending.get().author());
            rollBack(pending.get());
            pending = Optional.empty();
        }
        Optional<HistoryEntry> newest = history.newest();
        if (pending.isPresent() && newest.isPresent()) {
            return newest.get();
        }
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (NoSuchFileException gone) {
            // The running processes still use the last version, from which the file can be
            // restored.
            return newest.orElseThrow(() -> new IOException(file + " is not there", gone));
        }
        if (newest.isPresent() && Arrays.equals(content, history.content(newest.get().number()))) {
            return newest.get();
        }
        HistoryEntry found =
                HistoryEntry.external(
                        newest.map(HistoryEntry::number).orElse(0) + 1,
                        Files.getLastModifiedTime(file).toMillis());
        history.add(found, content);
        return found;
    }

    /** Activates a text, or leaves everything unchanged. */
    PrepareResult begin(ConfigChange change) throws IOException {
        byte[] previous = history.content(refresh().number());
        byte[] content = DocumentEncoding.encode(change.text(), previous);
        ActionOutcome checked = check(content);
        if (!checked.done()) {
            return PrepareResult.refused(checked.text());
        }
        // Refresh again, because the check takes time.
        HistoryEntry current = refresh();
        Optional<String> conflict = conflict(change, current);
        if (conflict.isPresent()) {
            return PrepareResult.refused(conflict.get());
        }
        if (Arrays.equals(content, history.content(current.number()))) {
            ActionOutcome outcome = reload(checked.text());
            return new PrepareResult(outcome.done(), false, outcome.text());
        }
        HistoryEntry next =
                new HistoryEntry(
                        current.number() + 1,
                        clock.millis(),
                        change.author(),
                        change.why(),
                        change.id(),
                        clock.millis() + TIME_TO_CONFIRM.toMillis(),
                        change.machines());
        history.prepare(next, content);
        return activate(next, content, checked.text());
    }

    /** Returns the conflict with another user's change, if there is one. */
    private Optional<String> conflict(ConfigChange change, HistoryEntry current)
            throws IOException {
        Optional<HistoryEntry> other = history.pending();
        if (other.isPresent()) {
            return Optional.of(
                    "%s is being changed by %s; try again in a minute"
                            .formatted(file, other.get().author()));
        }
        if (change.seen() == ConfigChange.ANY_VERSION || change.seen() == current.number()) {
            return Optional.empty();
        }
        String author = current.author().isEmpty() ? "" : " by " + current.author();
        return Optional.of(
                "%s was changed meanwhile: version %d%s is in force, not %d; look at it, then apply"
                                .formatted(file, current.number(), author, change.seen())
                        + " again");
    }

    private PrepareResult activate(HistoryEntry next, byte[] content, String warnings)
            throws IOException {
        ActionOutcome outcome;
        try {
            disk.write(file, content);
            outcome = reload(warnings);
        } catch (IOException failed) {
            outcome = new ActionOutcome(false, reason(failed));
        }
        if (!outcome.done()) {
            rollBack(next);
        }
        return new PrepareResult(outcome.done(), outcome.done(), outcome.text());
    }

    /** Reloads every process that uses the file, stopping at the first failure. */
    private ActionOutcome reload(String warnings) throws IOException {
        for (ReloadableProcess process : processes) {
            ActionOutcome outcome = process.reload();
            if (!outcome.done()) {
                return new ActionOutcome(
                        false, "%s did not take it: %s".formatted(process.name(), outcome.text()));
            }
        }
        return new ActionOutcome(true, warnings);
    }

    /** Commits or rolls back a pending change. Idempotent. */
    ActionOutcome end(String change, boolean keep) throws IOException {
        Optional<HistoryEntry> pending =
                history.pending().filter(entry -> entry.change().equals(change));
        if (pending.isEmpty()) {
            // A repeated request, for example because the first response was lost.
            boolean kept =
                    history.newest().filter(entry -> entry.change().equals(change)).isPresent();
            return new ActionOutcome(
                    kept == keep,
                    file + ": the change was not confirmed in time and has been taken back");
        }
        if (keep) {
            history.confirm(pending.get());
        } else {
            rollBack(pending.get());
        }
        return new ActionOutcome(true, "");
    }

    /** Restores the previous content, unless the file has been edited since, and reloads. */
    private void rollBack(HistoryEntry pending) throws IOException {
        byte[] previous = history.content(pending.number() - 1);
        if (!Files.exists(file)
                || Arrays.equals(Files.readAllBytes(file), history.pendingContent())) {
            disk.write(file, previous);
        }
        for (ReloadableProcess process : processes) {
            try {
                ActionOutcome outcome = process.reload();
                if (!outcome.done()) {
                    LOG.warn(
                            "{} keeps its current configuration: {}",
                            process.name(),
                            outcome.text());
                }
            } catch (IOException gone) {
                LOG.warn("{} does not answer: {}", process.name(), gone.getMessage());
            }
        }
        history.discardPending();
    }

    private static String reason(IOException failed) {
        return String.valueOf(failed.getMessage());
    }

    private static String lines(List<String> texts) {
        return String.join("\n", texts.stream().filter(text -> !text.isEmpty()).toList());
    }
}
