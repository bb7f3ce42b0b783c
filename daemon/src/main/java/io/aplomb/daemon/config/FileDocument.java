package io.aplomb.daemon.config;

import io.aplomb.api.platform.Outcome;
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
 * An interruption at any step leaves "pending" behind. The first access after its deadline rolls
 * it back, which is idempotent.
 */
final class FileDocument {

    /** The time within which all machines must activate a change. Reloads take seconds; this also bounds how long an operator waits for an automatic rollback. */
    static final Duration TIME_TO_CONFIRM = Duration.ofSeconds(60);

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    private final Path file;
    private final String language;
    private final List<Holder> holders;
    private final History history;
    private final Disk disk;
    private final InstantSource clock;

    FileDocument(
            Path file,
            String language,
            List<Holder> holders,
            History history,
            Disk disk,
            InstantSource clock) {
        this.file = file;
        this.language = language;
        this.holders = List.copyOf(holders);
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
        return look().version();
    }

    /** Returns all versions, newest first. */
    List<Version> versions() throws IOException {
        Entry _ = look();
        return history.entries().stream().map(Entry::version).toList();
    }

    /** Returns the text of a version, or of the active one. */
    String text(Optional<Integer> version) throws IOException {
        return Texts.text(history.octets(version.isPresent() ? version.get() : look().number()));
    }

    /** Validates a text without applying it. */
    Outcome check(String text) throws IOException {
        return check(Texts.octets(text, history.octets(look().number())));
    }

    private Outcome check(byte[] octets) throws IOException {
        List<String> remarks = new ArrayList<>();
        for (Holder holder : holders) {
            Outcome outcome = holder.check(file, octets);
            if (!outcome.done()) {
                return outcome;
            }
            if (!remarks.contains(outcome.text())) {
                remarks.add(outcome.text());
            }
        }
        return new Outcome(true, lines(remarks));
    }

    /** Returns the active version, after rolling back an expired change and recording any external edit as a new version. */
    private Entry look() throws IOException {
        Optional<Entry> pending = history.pending();
        if (pending.isPresent() && pending.get().untilMs() <= clock.millis()) {
            LOG.warn(
                    "{}: the change by {} was not confirmed in time and is taken back",
                    file,
                    pending.get().author());
            takeBack(pending.get());
            pending = Optional.empty();
        }
        Optional<Entry> newest = history.newest();
        if (pending.isPresent() && newest.isPresent()) {
            return newest.get();
        }
        byte[] octets;
        try {
            octets = Files.readAllBytes(file);
        } catch (NoSuchFileException gone) {
            // The running processes still use the last version, from which the file can be
            // restored.
            return newest.orElseThrow(() -> new IOException(file + " is not there", gone));
        }
        if (newest.isPresent() && Arrays.equals(octets, history.octets(newest.get().number()))) {
            return newest.get();
        }
        Entry found =
                Entry.byOthers(
                        newest.map(Entry::number).orElse(0) + 1,
                        Files.getLastModifiedTime(file).toMillis());
        history.add(found, octets);
        return found;
    }

    /** Activates a text, or leaves everything unchanged. */
    Begun begin(Change change) throws IOException {
        byte[] former = history.octets(look().number());
        byte[] octets = Texts.octets(change.text(), former);
        Outcome checked = check(octets);
        if (!checked.done()) {
            return Begun.refused(checked.text());
        }
        // Refresh again, because the check takes time.
        Entry current = look();
        Optional<String> objection = objection(change, current);
        if (objection.isPresent()) {
            return Begun.refused(objection.get());
        }
        if (Arrays.equals(octets, history.octets(current.number()))) {
            Outcome outcome = reload(checked.text());
            return new Begun(outcome.done(), false, outcome.text());
        }
        Entry next =
                new Entry(
                        current.number() + 1,
                        clock.millis(),
                        change.author(),
                        change.why(),
                        change.id(),
                        clock.millis() + TIME_TO_CONFIRM.toMillis(),
                        change.machines());
        history.prepare(next, octets);
        return putInForce(next, octets, checked.text());
    }

    /** Returns the conflict with another user's change, if there is one. */
    private Optional<String> objection(Change change, Entry current) throws IOException {
        Optional<Entry> other = history.pending();
        if (other.isPresent()) {
            return Optional.of(
                    "%s is being changed by %s; try again in a minute"
                            .formatted(file, other.get().author()));
        }
        if (change.seen() == Change.WHATEVER || change.seen() == current.number()) {
            return Optional.empty();
        }
        String author = current.author().isEmpty() ? "" : " by " + current.author();
        return Optional.of(
                "%s was changed meanwhile: version %d%s is in force, not %d; look at it, then apply"
                                .formatted(file, current.number(), author, change.seen())
                        + " again");
    }

    private Begun putInForce(Entry next, byte[] octets, String remarks) throws IOException {
        Outcome outcome;
        try {
            disk.write(file, octets);
            outcome = reload(remarks);
        } catch (IOException failed) {
            outcome = new Outcome(false, reason(failed));
        }
        if (!outcome.done()) {
            takeBack(next);
        }
        return new Begun(outcome.done(), outcome.done(), outcome.text());
    }

    /** Reloads every process that uses the file, stopping at the first failure. */
    private Outcome reload(String remarks) throws IOException {
        for (Holder holder : holders) {
            Outcome outcome = holder.reload();
            if (!outcome.done()) {
                return new Outcome(
                        false, "%s did not take it: %s".formatted(holder.name(), outcome.text()));
            }
        }
        return new Outcome(true, remarks);
    }

    /** Commits or rolls back a pending change. Idempotent. */
    Outcome end(String change, boolean keep) throws IOException {
        Optional<Entry> pending = history.pending().filter(entry -> entry.change().equals(change));
        if (pending.isEmpty()) {
            // A repeated request, for example because the first response was lost.
            boolean kept =
                    history.newest().filter(entry -> entry.change().equals(change)).isPresent();
            return new Outcome(
                    kept == keep,
                    file + ": the change was not confirmed in time and has been taken back");
        }
        if (keep) {
            history.confirm(pending.get());
        } else {
            takeBack(pending.get());
        }
        return new Outcome(true, "");
    }

    /** Restores the previous content, unless the file has been edited since, and reloads. */
    private void takeBack(Entry pending) throws IOException {
        byte[] former = history.octets(pending.number() - 1);
        if (!Files.exists(file)
                || Arrays.equals(Files.readAllBytes(file), history.pendingOctets())) {
            disk.write(file, former);
        }
        for (Holder holder : holders) {
            try {
                Outcome outcome = holder.reload();
                if (!outcome.done()) {
                    LOG.warn("{} keeps its current configuration: {}", holder.name(), outcome.text());
                }
            } catch (IOException gone) {
                LOG.warn("{} does not answer: {}", holder.name(), gone.getMessage());
            }
        }
        history.forgetPending();
    }

    private static String reason(IOException failed) {
        return String.valueOf(failed.getMessage());
    }

    private static String lines(List<String> texts) {
        return String.join("\n", texts.stream().filter(text -> !text.isEmpty()).toList());
    }
}
