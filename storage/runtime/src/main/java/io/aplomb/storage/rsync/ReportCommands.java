package io.aplomb.storage.rsync;

import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.base.TextTable;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.storage.mirror.End;
import io.aplomb.storage.mirror.MirrorEvent;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The subcommands that show a mirror. */
final class ReportCommands {

    private ReportCommands() {}

    static int status(MirrorCall it) throws CommandFailure, InterruptedException {
        if (!it.arguments().operands().isEmpty()) {
            return it.finish(it.store());
        }
        List<MirrorStatus> all =
                it.stores().stream().map(each -> MirrorStatuses.collect(each, it.peers())).toList();
        String text = all.stream().map(MirrorStatuses::text).collect(Collectors.joining("\n"));
        return it.print(
                all.toArray(MirrorStatus[]::new), all.isEmpty() ? "There is no mirror.\n" : text);
    }

    static int history(MirrorCall it) throws CommandFailure, InterruptedException {
        List<MirrorEvent> history = it.store().mirror().history();
        List<List<String>> rows =
                history.stream()
                        .map(each -> List.of(time(each.timeMs()), each.kind().label(), each.text()))
                        .toList();
        return it.print(history.toArray(MirrorEvent[]::new), TextTable.of(rows));
    }

    /** Both ends may have kept files, because each may have been the target. */
    static int kept(MirrorCall it) throws CommandFailure, IOException, InterruptedException {
        MirrorStore.View view = it.store().view();
        String part = it.arguments().operands().size() > 1 ? it.operand(1) : "";
        Map<String, KeptFiles.Listing> byNode = new TreeMap<>();
        List<List<String>> rows = new ArrayList<>(List.of(List.of("MODIFIED", "BYTES", "FILE")));
        for (End end : List.of(view.mirror().target(), view.mirror().source())) {
            Optional<String> node =
                    end.nodes().stream().filter(view.sessions()::containsKey).findFirst();
            if (node.isEmpty()) {
                it.call().warn(List.of("Warning: " + end.label() + " is offline"));
                continue;
            }
            KeptFiles.Listing listing = it.peers().kept(node.get(), end, part);
            byNode.put(node.get(), listing);
            listing.files()
                    .forEach(
                            each ->
                                    rows.add(
                                            List.of(
                                                    time(each.modifiedMs()),
                                                    Long.toString(each.sizeBytes()),
                                                    node.get()
                                                            + ":"
                                                            + each.path()
                                                                    .replaceAll(
                                                                            "\\p{Cntrl}", "?"))));
            if (listing.total() > listing.files().size()) {
                it.call()
                        .warn(
                                List.of(
                                        "%s has %d files; only the first are listed"
                                                .formatted(node.get(), listing.total())));
            }
        }
        return it.print(byNode, rows.size() == 1 ? "No such file is kept.\n" : TextTable.of(rows));
    }

    static String time(long timeMs) {
        return Instant.ofEpochMilli(timeMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
