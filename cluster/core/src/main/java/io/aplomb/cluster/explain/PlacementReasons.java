package io.aplomb.cluster.explain;

import io.aplomb.base.text.Messages;
import io.aplomb.cluster.rules.Scores;
import io.aplomb.cluster.schedule.Contribution;
import io.aplomb.cluster.schedule.PlacementTrace;
import java.util.ArrayList;
import java.util.List;

/** Describes the factors for and against placing a resource on a node. */
final class PlacementReasons {
    private final Messages messages;

    PlacementReasons(Messages messages) {
        this.messages = messages;
    }

    /** Returns the node conditions that exclude resources, followed by the score contributions. */
    List<String> of(PlacementTrace.NodeScore nodeScore) {
        List<String> reasons = new ArrayList<>(ofNode(nodeScore.node()));
        reasons.addAll(contributions(nodeScore));
        return reasons;
    }

    List<String> ofNode(PlacementTrace.NodeState machine) {
        List<String> keys = new ArrayList<>();
        if (machine.unclean()) {
            keys.add("node.unclean");
        } else if (!machine.online()) {
            keys.add("node.offline");
        }
        if (machine.standby()) {
            keys.add(machine.pending() ? "node.pending" : "node.standby");
        }
        if (machine.maintenance()) {
            keys.add("node.maintenance");
        }
        if (machine.shutdown()) {
            keys.add("node.shutdown");
        }
        return keys.stream().map(messages::get).toList();
    }

    List<String> contributions(PlacementTrace.NodeScore nodeScore) {
        return nodeScore.contributions().stream().map(each -> describe(each, nodeScore)).toList();
    }

    private String describe(Contribution each, PlacementTrace.NodeScore nodeScore) {
        boolean avoids = each.cause() == Contribution.Cause.LOCATION && each.score() < 0;
        String key = "reason." + each.cause() + (avoids ? ".negative" : "");
        String reason = messages.format(key, each.name(), Scores.print(nodeScore.failures()));
        return reason + (each.score() > 0 ? " (+" : " (") + Scores.print(each.score()) + ")";
    }
}
