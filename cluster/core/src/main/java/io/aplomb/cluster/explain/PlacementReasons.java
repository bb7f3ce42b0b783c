package io.aplomb.cluster.explain;

import io.aplomb.cluster.rules.Scores;
import io.aplomb.cluster.schedule.PlacementTrace;
import io.aplomb.cluster.schedule.Contribution;
import java.util.ArrayList;
import java.util.List;

/** Describes the factors for and against placing a resource on a node. */
final class PlacementReasons {
    private PlacementReasons() {}

    /** Returns the node conditions that exclude resources, followed by the score contributions. */
    static List<BilingualText> of(PlacementTrace.NodeScore nodeScore) {
        List<BilingualText> reasons = new ArrayList<>(ofNode(nodeScore.node()));
        for (Contribution each : nodeScore.contributions()) {
            reasons.add(of(each, nodeScore));
        }
        return reasons;
    }

    static List<BilingualText> ofNode(PlacementTrace.NodeState machine) {
        List<BilingualText> reasons = new ArrayList<>();
        if (machine.unclean()) {
            reasons.add(
                    new BilingualText(
                            "its state is not known (unclean)", "son état est inconnu (unclean)"));
        } else if (!machine.online()) {
            reasons.add(new BilingualText("it is offline", "il est hors ligne"));
        }
        if (machine.standby()) {
            reasons.add(
                    machine.pending()
                            ? new BilingualText(
                                    "it is still joining", "il est en train de rejoindre")
                            : new BilingualText("it is in standby", "il est en veille (standby)"));
        }
        if (machine.maintenance()) {
            reasons.add(new BilingualText("it is in maintenance", "il est en maintenance"));
        }
        if (machine.shutdown()) {
            reasons.add(new BilingualText("it is shutting down", "il est en train de s'arrêter"));
        }
        return reasons;
    }

    private static BilingualText of(Contribution each, PlacementTrace.NodeScore nodeScore) {
        String score = " (" + signed(each.score()) + ")";
        String name = each.name();
        boolean against = each.score() < 0;
        BilingualText what =
                switch (each.cause()) {
                    case LOCATION ->
                            against
                                    ? new BilingualText(
                                            "the constraint " + name + " avoids it",
                                            "la contrainte " + name + " s'y oppose")
                                    : new BilingualText(
                                            "the constraint " + name + " prefers it",
                                            "la contrainte " + name + " le préfère");
                    case HEALTH ->
                            new BilingualText(
                                    "the health of the node (" + name + ")",
                                    "la santé du nœud (" + name + ")");
                    case STICKINESS ->
                            new BilingualText(
                                    "it is already running there (resource-stickiness)",
                                    "elle y est déjà (resource-stickiness)");
                    case FAILURES -> failures(each, nodeScore);
                    case COLOCATION ->
                            new BilingualText("the colocation " + name, "la colocation " + name);
                    case FOLLOWER ->
                            new BilingualText(
                                    "the preference of " + name + ", which is colocated with it",
                                    "ce que préfère " + name + ", qui va avec elle");
                    case TICKET ->
                            new BilingualText(
                                    "the ticket " + name + " is not held",
                                    "le ticket " + name + " n'est pas détenu");
                    case CAPACITY ->
                            new BilingualText(
                                    "not enough capacity is left",
                                    "il n'y reste pas assez de capacité");
                    case SHUTDOWN_LOCK ->
                            new BilingualText(
                                    "it waits for " + name + " to come back (shutdown-lock)",
                                    "elle attend le retour de " + name + " (shutdown-lock)");
                };
        return new BilingualText(what.english() + score, what.french() + score);
    }

    private static BilingualText failures(Contribution each, PlacementTrace.NodeScore nodeScore) {
        String times = Scores.print(nodeScore.failures());
        return new BilingualText(
                each.name() + " failed there too often, fail-count " + times,
                each.name() + " y a échoué trop souvent, fail-count " + times);
    }

    static String signed(int score) {
        return score > 0 ? "+" + Scores.print(score) : Scores.print(score);
    }
}
