package io.aplomb.platform.plan;

import io.aplomb.platform.compile.Desired;
import io.aplomb.storage.backup.JobReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The last platform files that have been applied to a site, the oldest first. Immutable. */
public record Revisions(List<Revision> all) {
    /** The number of revisions that are kept. Each has the size of its file. */
    private static final int KEPT = 20;

    /** Copies the list. */
    public Revisions {
        all = List.copyOf(all);
    }

    /** Compiles the last file for the site of a machine, if one is known. */
    public Optional<Desired> last(String machine) {
        return all.isEmpty() ? Optional.empty() : all.getLast().compile(machine);
    }

    /** Returns a copy that ends with a revision, unless the last one has the same content. */
    public Revisions with(Revision next) {
        if (!all.isEmpty()
                && all.getLast().text().equals(next.text())
                && all.getLast().files().equals(next.files())
                && all.getLast().lab().equals(next.lab())) {
            return this;
        }
        return new Revisions(
                Stream.concat(all.stream().skip(all.size() < KEPT ? 0 : 1), Stream.of(next))
                        .toList());
    }

    /**
     * Returns a plan that also asks for confirmation if its file returns a key or a local file to a
     * value that another author has since changed.
     */
    public Plan guard(Plan plan, Revision next) {
        if (plan.steps().isEmpty()
                || all.stream().allMatch(known -> known.author().equals(next.author()))) {
            return plan;
        }
        List<Map<String, String>> values = all.stream().map(Revision::values).toList();
        Map<String, String> wanted = next.values();
        Set<String> keys = new TreeSet<>(wanted.keySet());
        keys.addAll(values.getLast().keySet());
        Map<Integer, List<String>> undone = new TreeMap<>();
        for (String key : keys) {
            int same = values.size() - 1;
            while (same >= 0 && !Objects.equals(values.get(same).get(key), wanted.get(key))) {
                same--;
            }
            for (int i = same + 1; same >= 0 && i < values.size(); i++) {
                if (!Objects.equals(values.get(i).get(key), values.get(i - 1).get(key))
                        && !all.get(i).author().equals(next.author())) {
                    undone.computeIfAbsent(i, _ -> new ArrayList<>()).add(key);
                }
            }
        }
        List<String> changes = new ArrayList<>();
        undone.forEach(
                (index, names) ->
                        changes.add(
                                "what %s applied at %s (%s)"
                                        .formatted(
                                                all.get(index).author(),
                                                JobReport.time(all.get(index).timeMs()),
                                                String.join(", ", names))));
        return changes.isEmpty()
                ? plan
                : plan.with(
                        new Plan.Confirmation(
                                "undo", "the file undoes " + String.join(", and ", changes)));
    }
}
