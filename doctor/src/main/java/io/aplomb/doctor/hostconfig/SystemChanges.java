package io.aplomb.doctor.hostconfig;

import io.aplomb.doctor.hostconfig.UndoLog.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Applies changes to the operating system and undoes them. An interrupted run, even after a power
 * failure, can be completed by repeating it, or undone.
 */
final class SystemChanges {
    private final HostItems items;
    private final UndoLog undo;

    SystemChanges(HostItems items, UndoLog undo) {
        this.items = items;
        this.undo = undo;
    }

    /**
     * The result of an undo.
     *
     * @param changes the changes made
     * @param kept items left alone because they have been modified since
     * @param refused the errors of items that could not be restored; the undo can be retried
     */
    record UndoResult(List<HostChange> changes, List<HostItem> kept, List<String> refused) {}

    /** Returns the necessary changes; empty if everything is as desired. */
    List<HostChange> plan(Map<HostItem, @Nullable String> desired) throws IOException {
        List<HostChange> changes = new ArrayList<>();
        for (Map.Entry<HostItem, @Nullable String> each : desired.entrySet()) {
            HostChange change =
                    new HostChange(each.getKey(), items.read(each.getKey()), each.getValue());
            if (!change.isNoOp()) {
                changes.add(change);
            }
        }
        return changes;
    }

    /**
     * Applies the changes. If one fails, all are rolled back; those for which that fails too stay
     * in the log.
     *
     * @param at the timestamp to record
     * @throws IOException with a message for the operator
     */
    void apply(List<HostChange> changes, String at) throws IOException {
        Entry entry = undo.begin(changes, at);
        try {
            for (HostChange change : changes) {
                items.write(change.item(), change.after());
            }
        } catch (IOException refused) {
            List<HostChange> left = restore(entry.changes());
            if (left.isEmpty()) {
                undo.remove(entry);
                throw refused;
            }
            undo.write(entry.with(left));
            throw new IOException(
                    "%s\n%d earlier change(s) could not be undone; to try again: aplomb system undo"
                            .formatted(refused.getMessage(), left.size()),
                    refused);
        }
        undo.write(entry.finished());
    }

    /** Returns the changes that have been made and stay, in their order. */
    private List<HostChange> restore(List<HostChange> changes) {
        List<HostChange> left = new ArrayList<>();
        for (HostChange change : changes.reversed()) {
            try {
                if (!Objects.equals(items.read(change.item()), change.before())) {
                    items.write(change.item(), change.before());
                }
            } catch (IOException refused) {
                left.addFirst(change);
            }
        }
        return left;
    }

    /** Undoes the last run; empty if there is none. */
    Optional<UndoResult> undo() throws IOException {
        Optional<Entry> last = undo.last();
        if (last.isEmpty()) {
            return Optional.empty();
        }
        UndoResult undone = new UndoResult(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        List<HostChange> left = new ArrayList<>();
        for (HostChange change : last.get().changes().reversed()) {
            try {
                undo(change, undone);
            } catch (IOException refusal) {
                undone.refused().add(String.valueOf(refusal.getMessage()));
                left.addFirst(change);
            }
        }
        if (left.isEmpty()) {
            undo.remove(last.get());
        } else {
            undo.write(last.get().with(left));
        }
        return Optional.of(undone);
    }

    private void undo(HostChange change, UndoResult undone) throws IOException {
        @Nullable String now = items.read(change.item());
        if (Objects.equals(now, change.after())) {
            items.write(change.item(), change.before());
            undone.changes().add(new HostChange(change.item(), now, change.before()));
        } else if (!Objects.equals(now, change.before())) {
            undone.kept().add(change.item());
        }
    }
}
