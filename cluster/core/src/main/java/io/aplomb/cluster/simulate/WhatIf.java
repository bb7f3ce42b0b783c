package io.aplomb.cluster.simulate;

import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.schedule.Decision;
import io.aplomb.cluster.schedule.Scheduler;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;

/** Runs a complete simulation and formats it as {@code crm_simulate} does. Pure. */
public final class WhatIf {
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'");

    private final Element cib;
    private final Request request;

    private WhatIf(Element cib, Request request) {
        this.cib = cib;
        this.request = request;
    }

    /** The last stage that a simulation runs. */
    public enum Depth {
        /** Show the status after the requested changes. */
        STATUS,
        /** Also compute the transition. */
        DECIDE,
        /** Also simulate the transition and show the resulting status. */
        SIMULATE
    }

    /**
     * The effective time of a simulation.
     *
     * @param optionText the time as the user wrote it; empty if it comes from the CIB or the clock
     */
    public record Time(OffsetDateTime now, Origin origin, Optional<String> optionText) {

        /** The source of the time. */
        public enum Origin {
            CLOCK,
            STATE,
            OPTION
        }

        private String line() {
            return switch (origin) {
                case CLOCK -> "";
                case STATE ->
                        "Using the original execution date of: "
                                + now.withOffsetSameInstant(ZoneOffset.UTC).format(DATE)
                                + '\n';
                case OPTION -> "Setting effective cluster time: " + optionText.orElse("") + '\n';
            };
        }
    }

    /**
     * The parameters of a simulation.
     *
     * @param failing the actions that fail, such as {@code vip_stop_0@node1=1}
     * @param scores whether to show scores
     * @param utilization whether to show capacities
     */
    public record Request(
            Time time,
            Depth depth,
            List<InjectedChange> changes,
            List<String> failing,
            boolean scores,
            boolean utilization) {
        public Request {
            changes = List.copyOf(changes);
            failing = List.copyOf(failing);
        }
    }

    /**
     * The result of a simulation.
     *
     * @param text the output, in Pacemaker's fancy form
     * @param scores the output lines that show scores and capacities
     * @param input the CIB with the changes injected
     * @param output the final CIB; the same as the input if no transition was simulated
     * @param decision empty if the scheduler did not run
     * @param problems the errors; if there are any, the other components are meaningless
     */
    public record Result(
            String text,
            List<String> scores,
            Element input,
            Element output,
            Optional<Decision> decision,
            List<String> problems) {
        public Result {
            scores = List.copyOf(scores);
            problems = List.copyOf(problems);
        }
    }

    /** Runs a simulation on a CIB. */
    public static Result run(Element cib, Request request) {
        return new WhatIf(cib, request).simulate();
    }

    private Result simulate() {
        OffsetDateTime now = request.time().now();
        String date = request.time().line();
        Injection.Injected injected = Injection.apply(cib, request.changes(), now.toEpochSecond());
        if (!injected.problems().isEmpty()) {
            return new Result("", List.of(), cib, cib, Optional.empty(), injected.problems());
        }
        boolean changed = !request.changes().isEmpty();
        boolean decided = request.depth() != Depth.STATUS;
        Element input = injected.cib();
        Optional<Decision> decision =
                decided ? Optional.of(Scheduler.decide(input, now)) : Optional.empty();
        StringBuilder text = new StringBuilder(date);
        // Without changes, the scheduler has already formatted this status.
        text.append(
                changed || decision.isEmpty()
                        ? Scheduler.statusBefore(cib, now)
                        : decision.get().statusBefore());
        if (changed) {
            text.append("\nPerforming Requested Modifications:\n");
            injected.lines().forEach(line -> item(text, line));
            text.append(decided ? date : "");
        }
        List<String> scores =
                decision.map(each -> each.scores(request.scores(), request.utilization()))
                        .orElse(List.of());
        Element output =
                decision.isEmpty() ? input : appendTransition(decision.get(), scores, text);
        return new Result(text.toString(), scores, input, output, decision, List.of());
    }

    private Element appendTransition(Decision decision, List<String> scores, StringBuilder text) {
        if (request.scores() || request.utilization()) {
            text.append('\n').append(scoresTitle()).append('\n');
            scores.forEach(line -> item(text, line));
        }
        text.append("\nTransition Summary:\n").append(decision.summary());
        if (request.depth() != Depth.SIMULATE) {
            return decision.cib();
        }
        Decision.Outcome outcome = decision.simulate(request.failing());
        text.append("\nExecuting Cluster Transition:\n").append(outcome.text());
        text.append(outcome.complete() ? "" : "Transition failed: terminated\n");
        text.append(request.time().line()).append("\nRevised Cluster Status:\n");
        text.append(Scheduler.status(outcome.displayCib(), request.time().now()));
        return outcome.cib();
    }

    private String scoresTitle() {
        if (!request.utilization()) {
            return "Allocation Scores:";
        }
        return request.scores()
                ? "Allocation Scores and Utilization Information:"
                : "Utilization Information:";
    }

    private static void item(StringBuilder text, String line) {
        text.append("  * ").append(line).append('\n');
    }
}
