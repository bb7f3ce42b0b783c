package io.aplomb.databases.cli;

import io.aplomb.base.TextTable;
import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.databases.cli.Invocation.Operands;
import io.aplomb.databases.failover.Explanation;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.node.SetStore;
import io.aplomb.host.control.PlatformJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The subcommands that change nothing: status, history and explain. */
final class StatusCommands {
    private static final Operands NAME = new Operands("NAME", 1, 1);

    private StatusCommands() {}

    static int status(Invocation it) throws CommandFailure, InterruptedException {
        List<String> named = it.parse(new Operands("[NAME]", 0, 1), Set.of(), Set.of()).operands();
        if (!named.isEmpty()) {
            return it.finish(it.store(named.getFirst()));
        }
        List<SetStatus> all = new ArrayList<>();
        for (String name : it.names()) {
            all.add(SetStatus.collect(new SetStore(it.node(), name), it.peers()));
        }
        String text = all.stream().map(SetStatus::text).collect(Collectors.joining("\n"));
        print(
                it,
                all,
                all.isEmpty() ? "There is no replica set. Create one: aplomb db setup\n" : text);
        return 0;
    }

    static int history(Invocation it) throws CommandFailure, InterruptedException {
        ReplicaSet set = it.store(it.parse(NAME, Set.of(), Set.of()).operands().getFirst()).set();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("TIME", "EPOCH", "NODE", "EVENT", "DETAILS"));
        for (HistoryEntry each : set.history()) {
            rows.add(
                    List.of(
                            Instant.ofEpochMilli(each.atMs()).toString(),
                            Long.toString(each.epoch()),
                            each.node(),
                            each.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                            each.text()));
        }
        print(it, set.history(), TextTable.of(rows));
        return 0;
    }

    static int explain(Invocation it) throws CommandFailure, InterruptedException {
        SetStore store = it.store(it.parse(NAME, Set.of(), Set.of()).operands().getFirst());
        List<String> lines =
                Explanation.of(store.set(), store.isPaused(), System.currentTimeMillis());
        print(it, lines, String.join("\n", lines) + "\n");
        return 0;
    }

    private static void print(Invocation it, Object value, String text) {
        it.call().print(it.isJson() ? PlatformJson.write(value) + "\n" : text);
    }
}
