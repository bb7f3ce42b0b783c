package io.aplomb.cluster.explain;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.rules.Scores;
import io.aplomb.cluster.schedule.PlacementTrace;
import io.aplomb.cluster.schedule.Contribution;
import io.aplomb.cluster.schedule.Decision;
import io.aplomb.cluster.schedule.Scheduler;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Explains why a resource is placed where it is, or what can and cannot run on a node, from the
 * scheduler's placement traces. Finds changes that would alter the placement by running the
 * scheduler again on each.
 */
public final class Explanation {

    /** Limit on the changes tried, to keep the output readable. */
    private static final int MAX_SUGGESTIONS = 12;

    private final Element cib;
    private final OffsetDateTime now;
    private final Decision decision;
    private final Language language;
    private final StringBuilder text = new StringBuilder();

    private Explanation(Element cib, OffsetDateTime now, Language language) {
        this.cib = cib;
        this.now = now;
        this.decision = Scheduler.decide(cib, now);
        this.language = language;
    }

    /** Returns the explanation for a resource or node, or empty if there is none with that name. */
    public static Optional<String> of(
            Element cib, OffsetDateTime now, String name, Language language) {
        Explanation explanation = new Explanation(cib, now, language);
        Optional<PlacementTrace> trace = explanation.decision.placementTrace(name);
        if (trace.isPresent()) {
            explanation.resource(name, trace.get());
            return Optional.of(explanation.text.toString());
        }
        for (PlacementTrace.NodeState machine : explanation.decision.nodeStates()) {
            if (machine.name().equals(name)) {
                explanation.node(machine);
                return Optional.of(explanation.text.toString());
            }
        }
        return Optional.empty();
    }

    private void line(String indent, String english, String french) {
        text.append(indent).append(new BilingualText(english, french).in(language)).append('\n');
    }

    private void resource(String name, PlacementTrace trace) {
        appendPlacement(name, trace);
        if (!decision.hasQuorum()) {
            line("", "The cluster has no quorum.", "Le cluster n'a pas le quorum.");
        }
        if (trace.disabled()) {
            line(
                    "",
                    "It is configured to be stopped (target-role).",
                    "Elle doit être arrêtée (target-role).");
        }
        if (!trace.managed()) {
            line(
                    "",
                    "It is not managed: the cluster leaves it as it is.",
                    "Elle n'est pas gérée : le cluster la laisse comme elle est.");
        }
        if (trace.blocked()) {
            line(
                    "",
                    "It is blocked after a failure: no action is taken until the failure"
                            + " is cleaned up.",
                    "Elle est bloquée : après un échec, rien n'est fait avant un nettoyage.");
        }
        trace.nodeScores().forEach(nodeScore -> appendNodeScore(trace, nodeScore));
        changes(name, trace);
    }

    private static String list(List<String> nodes) {
        return String.join(", ", nodes);
    }

    private void appendPlacement(String name, PlacementTrace trace) {
        String next = list(trace.next());
        String now = list(trace.now());
        if (trace.next().isEmpty()) {
            line("", name + " is not running on any node.", name + " ne s'exécute nulle part.");
        } else if (trace.next().equals(trace.now())) {
            line(
                    "",
                    name + " is on " + next + " and stays there.",
                    name + " est sur " + next + " et y reste.");
        } else if (trace.now().isEmpty()) {
            line("", name + " starts on " + next + ".", name + " démarre sur " + next + ".");
        } else {
            line(
                    "",
                    name + " moves from " + now + " to " + next + ".",
                    name + " va de " + now + " à " + next + ".");
        }
    }

    private void appendNodeScore(PlacementTrace trace, PlacementTrace.NodeScore nodeScore) {
        boolean chosen = trace.next().contains(nodeScore.node().name());
        boolean possible = nodeScore.node().available() && nodeScore.score() >= 0;
        BilingualText verdict =
                chosen
                        ? new BilingualText("chosen", "choisi")
                        : possible
                                ? new BilingualText("possible, not chosen", "possible, non choisi")
                                : new BilingualText("not possible", "impossible");
        String score = Scores.print(nodeScore.score());
        line(
                "  ",
                nodeScore.node().name() + ": " + verdict.english() + ", score " + score,
                nodeScore.node().name() + " : " + verdict.french() + ", score " + score);
        for (BilingualText reason : PlacementReasons.of(nodeScore)) {
            line("    - ", reason.english(), reason.french());
        }
    }

    /** Simulates each candidate change and prints those that alter the placement. */
    private void changes(String name, PlacementTrace trace) {
        List<BilingualText> outcomes = new ArrayList<>();
        for (SuggestedChange change : candidateChanges(name, trace).values()) {
            Optional<PlacementTrace> then =
                    Scheduler.decide(change.effect().apply(cib), now).placementTrace(name);
            then.filter(after -> !after.next().equals(trace.next()))
                    .ifPresent(after -> outcomes.add(outcome(change, after)));
        }
        if (outcomes.isEmpty()) {
            return;
        }
        line("", "What would change it:", "Ce qui y changerait quelque chose :");
        outcomes.forEach(each -> line("  - ", each.english(), each.french()));
    }

    private static BilingualText outcome(SuggestedChange change, PlacementTrace after) {
        String next = list(after.next());
        return new BilingualText(
                change.description().english()
                        + (next.isEmpty() ? " it would stop" : " it would be on " + next)
                        + ": "
                        + change.command(),
                change.description().french()
                        + (next.isEmpty() ? " elle s'arrêterait" : " elle serait sur " + next)
                        + " : "
                        + change.command());
    }

    /** Returns the candidate changes, keyed by command to remove duplicates. */
    private static Map<String, SuggestedChange> candidateChanges(
            String name, PlacementTrace trace) {
        List<SuggestedChange> all = new ArrayList<>();
        if (trace.disabled()) {
            all.add(SuggestedChange.started(name));
        }
        if (!trace.managed()) {
            all.add(SuggestedChange.managed(name));
        }
        for (PlacementTrace.NodeScore nodeScore : trace.nodeScores()) {
            String node = nodeScore.node().name();
            if (nodeScore.node().standby() && !nodeScore.node().pending()) {
                all.add(SuggestedChange.unstandby(node));
            }
            if (nodeScore.node().maintenance()) {
                all.add(SuggestedChange.endMaintenance(node));
            }
            nodeScore.contributions().forEach(each -> undo(each, node).ifPresent(all::add));
        }
        Map<String, SuggestedChange> byCommand = new LinkedHashMap<>();
        for (SuggestedChange change : all) {
            if (byCommand.size() < MAX_SUGGESTIONS) {
                byCommand.putIfAbsent(change.command(), change);
            }
        }
        return byCommand;
    }

    private static Optional<SuggestedChange> undo(Contribution each, String node) {
        return switch (each.cause()) {
            case LOCATION, COLOCATION ->
                    Optional.of(SuggestedChange.withoutConstraint(each.name()));
            case FAILURES ->
                    Optional.of(
                            SuggestedChange.cleanup(each.name().replaceAll(":\\d+$", ""), node));
            case TICKET -> Optional.of(SuggestedChange.granted(each.name()));
            case HEALTH, STICKINESS, FOLLOWER, CAPACITY, SHUTDOWN_LOCK -> Optional.empty();
        };
    }

    private void node(PlacementTrace.NodeState machine) {
        String name = machine.name();
        List<BilingualText> state = PlacementReasons.ofNode(machine);
        if (state.isEmpty()) {
            line("", name + " is online.", name + " est en ligne.");
        } else {
            BilingualText all = BilingualText.joined(", ", state);
            line("", name + ": " + all.english() + ".", name + " : " + all.french() + ".");
        }
        if (!machine.fencingReason().isEmpty()) {
            line(
                    "",
                    "It is fenced: " + machine.fencingReason() + ".",
                    "Il est isolé (fencing) : " + machine.fencingReason() + ".");
        }
        for (PlacementTrace trace : decision.placementTraces()) {
            for (PlacementTrace.NodeScore nodeScore : trace.nodeScores()) {
                if (nodeScore.node().name().equals(name)) {
                    onNode(trace, nodeScore);
                }
            }
        }
    }

    private void onNode(PlacementTrace trace, PlacementTrace.NodeScore nodeScore) {
        boolean now = trace.now().contains(nodeScore.node().name());
        boolean next = trace.next().contains(nodeScore.node().name());
        BilingualText what =
                next
                        ? now
                                ? new BilingualText("stays here", "reste ici")
                                : new BilingualText("moves here", "vient ici")
                        : now
                                ? new BilingualText("leaves", "part d'ici")
                                : nodeScore.score() < 0
                                        ? new BilingualText("cannot run here", "ne peut être ici")
                                        : new BilingualText("is elsewhere", "est ailleurs");
        List<BilingualText> reasons = new ArrayList<>(PlacementReasons.of(nodeScore));
        reasons.removeAll(PlacementReasons.ofNode(nodeScore.node()));
        BilingualText why = BilingualText.joined("; ", reasons);
        boolean noReasons = reasons.isEmpty();
        line(
                "  ",
                trace.id() + " " + what.english() + (noReasons ? "" : ": " + why.english()),
                trace.id() + " " + what.french() + (noReasons ? "" : " : " + why.french()));
    }
}
