package io.aplomb.daemon.config;

import io.aplomb.cluster.document.DocumentCommand;
import io.aplomb.cluster.document.Rollout;
import io.aplomb.cluster.document.VersionedDocument;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one file of this machine in line with its document: performs the machine's steps of a
 * rollout, and catches up with the versions that it has missed. It can be interrupted at any point,
 * and a new instance continues. Not thread-safe.
 */
final class FileReconciler {
    /** The deviation of a file that somebody has edited or overridden. */
    static final String MODIFIED = "modified locally";

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.documents");

    /** A failed attempt to catch up reloads twice, so it is repeated seldom. */
    private static final long CATCH_UP_RETRY_MS = 300_000;

    private final DocumentStore store;
    private final Installations installations;
    private final Ticker ticker;

    /** The report about the last step, which is sent again until it has an effect. */
    private DocumentCommand.@Nullable Report report;

    private long reportMs;
    private @Nullable FailedCatchUp failedCatchUp;
    private volatile String deviation = "";

    private record FailedCatchUp(String text, String reason, long atMs) {}

    FileReconciler(DocumentStore store, Installations installations, Ticker ticker) {
        this.store = store;
        this.installations = installations;
        this.ticker = ticker;
    }

    /** Returns why the file was last found not to be as required; empty if it was. Thread-safe. */
    String deviation() {
        return deviation;
    }

    /**
     * Does what is due for a file.
     *
     * @param file without processes if none is running
     */
    void reconcile(ManagedFile file) throws IOException {
        String self = store.self();
        if (store.known().find(file.name()).flatMap(each -> each.required(self)).isEmpty()) {
            importFile(file);
        }
        VersionedDocument document = store.known().find(file.name()).orElseThrow();
        Optional<Rollout> rollout =
                document.running().filter(each -> each.awaited().contains(self));
        if (rollout.isPresent()) {
            store.submit(file.name(), step(file, document, rollout.get()));
            return;
        }
        String found = converge(file, document);
        if (!found.equals(deviation) && !found.isEmpty()) {
            LOG.warn("{}: {}", file.path(), found);
        }
        deviation = found;
        if (!found.equals(document.deviations().getOrDefault(self, ""))) {
            store.submit(file.name(), new DocumentCommand.SetDeviation(self, found));
        }
    }

    private void importFile(ManagedFile file) throws IOException {
        String text = file.read();
        long modifiedMs = Files.getLastModifiedTime(file.path()).toMillis();
        store.submit(file.name(), new DocumentCommand.Import(store.self(), text, modifiedMs));
        installations.confirm(file, text);
    }

    /** Performs the awaited step, unless only its report is outstanding, and returns the report. */
    private DocumentCommand.Report step(
            ManagedFile file, VersionedDocument document, Rollout rollout) throws IOException {
        DocumentCommand.Report last = report;
        if (last == null
                || !last.change().equals(rollout.change().id())
                || last.phase() != rollout.phase()) {
            last = perform(file, document, rollout);
            reportMs = ticker.nowMs();
        } else if (last.succeeded()
                && last.phase() == Rollout.Phase.ACTIVATE
                && ticker.nowMs() - reportMs > Rollout.STEP_TIMEOUT_MS) {
            // The new text may be what has cut this machine off.
            restore(file, committed(document));
            last = rollout.report(store.self(), false, "lost contact with the cluster");
        }
        report = last;
        return last;
    }

    private DocumentCommand.Report perform(
            ManagedFile file, VersionedDocument document, Rollout rollout)
            throws InterruptedIOException {
        Rollout.Change change = rollout.change();
        String text = change.revision().texts().getOrDefault(store.self(), "");
        try {
            String message =
                    switch (rollout.phase()) {
                        case CHECK -> {
                            requireReplaceable(file, document, change, text);
                            // Without force, a text that is empty by mistake is refused like any
                            // invalid one.
                            yield change.force() && file.isRemoval(text) ? "" : file.check(text);
                        }
                        case ACTIVATE -> activate(file, document, change, text);
                        case REVERT, COMMITTED, ABORTED -> converge(file, document);
                    };
            return rollout.report(store.self(), true, message);
        } catch (InterruptedIOException shutdown) {
            throw shutdown;
        } catch (IOException failed) {
            return rollout.report(store.self(), false, String.valueOf(failed.getMessage()));
        }
    }

    private void requireReplaceable(
            ManagedFile file, VersionedDocument document, Rollout.Change change, String text)
            throws IOException {
        if (file.processes().isEmpty()) {
            throw new IOException("no running process uses " + file.path());
        }
        if (isModified(file, document) && !change.force() && !file.read().equals(text)) {
            throw new IOException(
                    "%s is %s. Apply that file, discard it with 'config revert', or add --confirm modified"
                            .formatted(file.path(), MODIFIED));
        }
    }

    private boolean isModified(ManagedFile file, VersionedDocument document) throws IOException {
        String text = file.read();
        return !text.equals(committed(document)) && !installations.isInstalled(file, text);
    }

    private String activate(
            ManagedFile file, VersionedDocument document, Rollout.Change change, String text)
            throws IOException {
        requireReplaceable(file, document, change, text);
        boolean unchanged = file.read().equals(text);
        String saved = "";
        if (isModified(file, document)) {
            saved = "the modified file was saved as " + installations.saveCopy(file);
        } else if (installations.isUnfinished(file)
                || (unchanged && !text.equals(committed(document)))) {
            // This step was interrupted. Health must be compared with that of the old text.
            restore(file, committed(document));
        }
        try {
            installAndWatch(file, text, committed(document), change.watchMs());
            return unchanged ? "" : saved;
        } catch (InterruptedIOException shutdown) {
            throw shutdown;
        } catch (IOException failed) {
            throw new IOException((failed.getMessage() + '\n' + saved).strip(), failed);
        }
    }

    /** Installs a text, and the fallback if the reload fails or a health problem appears. */
    private void installAndWatch(ManagedFile file, String text, String fallback, long watchMs)
            throws IOException {
        Set<String> before = file.problems();
        try {
            installations.install(file, text);
            if (watchMs > 0) {
                ticker.pause(watchMs);
                Set<String> added = new TreeSet<>(file.problems());
                added.removeAll(before);
                if (!added.isEmpty()) {
                    throw new IOException(
                            "unhealthy after the reload: " + String.join(", ", added));
                }
            }
        } catch (InterruptedIOException shutdown) {
            throw shutdown;
        } catch (IOException failed) {
            restore(file, fallback);
            throw failed;
        }
    }

    /** A failure leaves the installation unfinished, so it is tried again. */
    private void restore(ManagedFile file, String text) throws IOException {
        try {
            if (isEdited(file, text)) {
                LOG.warn(
                        "{} was edited meanwhile, and is saved as {}",
                        file.path(),
                        installations.saveCopy(file));
            }
            installations.install(file, text);
        } catch (InterruptedIOException shutdown) {
            throw shutdown;
        } catch (IOException failed) {
            LOG.error("cannot restore {}: {}", file.path(), failed.getMessage());
        }
    }

    private boolean isEdited(ManagedFile file, String expected) throws IOException {
        String text = file.read();
        return !text.equals(expected) && !installations.isInstalled(file, text);
    }

    /** Makes the file what the document requires, or returns why it is not. */
    private String converge(ManagedFile file, VersionedDocument document) throws IOException {
        String required = document.required(store.self()).orElseThrow();
        String text = file.read();
        if (isEdited(file, required)) {
            if (store.isShared() || document.running().isPresent() || !Files.exists(file.path())) {
                return MODIFIED;
            }
            importFile(file);
        } else if (text.equals(required) && !installations.isUnfinished(file)) {
            installations.confirm(file, text);
        } else if (text.equals(required) || wasNeverCommitted(text, document)) {
            restore(file, required);
            return installations.isUnfinished(file) ? "cannot reload; see the log" : "";
        } else {
            return catchUp(file, text, required, document);
        }
        return "";
    }

    private boolean wasNeverCommitted(String text, VersionedDocument document) {
        Rollout last = document.rollout();
        return last != null
                && last.phase() != Rollout.Phase.COMMITTED
                && text.equals(last.change().revision().texts().get(store.self()));
    }

    private String catchUp(
            ManagedFile file, String old, String required, VersionedDocument document)
            throws IOException {
        FailedCatchUp last = failedCatchUp;
        if (last != null
                && last.text().equals(required)
                && ticker.nowMs() - last.atMs() < CATCH_UP_RETRY_MS) {
            return last.reason();
        }
        int version = document.current().number();
        try {
            if (file.processes().isEmpty()) {
                installations.install(file, required);
            } else {
                file.check(required);
                installAndWatch(file, required, old, watchMs(document));
            }
            LOG.info("{} has caught up with version {}", file.path(), version);
            return "";
        } catch (InterruptedIOException shutdown) {
            throw shutdown;
        } catch (IOException failed) {
            String reason =
                    "cannot catch up with version %d: %s".formatted(version, failed.getMessage());
            failedCatchUp = new FailedCatchUp(required, reason, ticker.nowMs());
            return reason;
        }
    }

    private static long watchMs(VersionedDocument document) {
        Rollout last = document.rollout();
        return last == null ? 0 : last.change().watchMs();
    }

    private String committed(VersionedDocument document) {
        return document.current().texts().getOrDefault(store.self(), "");
    }
}
