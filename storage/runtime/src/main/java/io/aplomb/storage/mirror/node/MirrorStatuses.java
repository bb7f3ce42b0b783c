package io.aplomb.storage.mirror.node;

import io.aplomb.api.platform.MirrorStatus;
import io.aplomb.base.TextTable;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.storage.mirror.End;
import io.aplomb.storage.mirror.Mirror;
import io.aplomb.storage.mirror.MirrorOption;
import io.aplomb.storage.mirror.MirrorPhase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The status of mirrors, from the committed state and the reports of the members. */
public final class MirrorStatuses {

    private MirrorStatuses() {}

    /** Returns all mirrors, with the report of this node's member only. */
    public static List<MirrorStatus> ofNode(ClusterNode node, MirrorClient local) {
        return MirrorStore.names(node.state()).stream()
                .map(name -> of(new MirrorStore(node, name).view(), node.self(), local))
                .toList();
    }

    /** Asks all the nodes of a mirror. */
    public static MirrorStatus collect(MirrorStore store, MirrorClient peers) {
        MirrorStore.View view = store.view();
        return view.mirror().nodes().stream()
                .map(node -> of(view, node, peers))
                .reduce(MirrorStatus::merge)
                .orElseThrow();
    }

    private static MirrorStatus of(MirrorStore.View view, String node, MirrorClient peers) {
        Mirror mirror = view.mirror();
        MemberStatus member = new MemberStatus(-1, 0, "", "");
        try {
            if (view.sessions().containsKey(node)) {
                member = peers.status(node, mirror.name());
            }
        } catch (IOException failed) {
            member = new MemberStatus(-1, 0, "", String.valueOf(failed.getMessage()));
        }
        List<String> problems = committedProblems(view);
        if (!member.problem().isEmpty()) {
            problems.add(node + ": " + member.problem());
        }
        return new MirrorStatus(
                mirror.name(),
                mirror.epoch(),
                mirror.phase().status(),
                mirror.source().label(),
                mirror.target().label(),
                view.receiver().orElse(""),
                member.lagMs(),
                member.progress(),
                problems);
    }

    private static List<String> committedProblems(MirrorStore.View view) {
        Mirror mirror = view.mirror();
        List<String> problems = new ArrayList<>();
        if (mirror.phase() instanceof MirrorPhase.Held(long deletions)) {
            problems.add(
                    "%d files have disappeared from the source; restore them, or add --confirm deletions:%1$d, and run: aplomb mirror resume %2$s"
                            .formatted(deletions, mirror.name()));
        }
        if (mirror.lagging()) {
            problems.add(
                    "the lag exceeds %s s".formatted(mirror.settings().text(MirrorOption.MAX_LAG)));
        }
        for (End end : List.of(mirror.source(), mirror.target())) {
            if (!end.nodes().isEmpty()
                    && end.nodes().stream().noneMatch(view.sessions()::containsKey)) {
                problems.add(end.label() + " is offline");
            }
        }
        return problems;
    }

    /** Formats a mirror's status as lines of text. */
    public static String text(MirrorStatus status) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(
                List.of(
                        "Mirror:",
                        "%s, epoch %d, %s"
                                .formatted(status.name(), status.epoch(), status.phase())));
        rows.add(List.of("Source:", status.source()));
        rows.add(List.of("Target:", status.target()));
        rows.add(List.of("Receiver:", status.receiver().isEmpty() ? "none" : status.receiver()));
        rows.add(List.of("Lag:", status.lagText()));
        if (!status.progress().isEmpty()) {
            rows.add(List.of("Progress:", status.progress()));
        }
        status.problems().forEach(each -> rows.add(List.of("Problem:", each)));
        return TextTable.of(rows);
    }
}
