package io.aplomb.platform.drill.run;

import io.aplomb.monitoring.timeline.ProbeSeries;
import io.aplomb.platform.drill.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** The periods in which requests failed, or took longer than some time. Not thread-safe. */
final class FailurePeriods {
    private final ProbeSeries series = new ProbeSeries();
    private final List<Period> ended = new ArrayList<>();
    private OptionalLong sinceMs = OptionalLong.empty();

    ProbeSeries.Attempt begin(long nowNs) {
        return series.begin(nowNs);
    }

    void end(ProbeSeries.Attempt attempt, long nowNs, boolean isGood) {
        note(series.end(attempt, nowNs, isGood ? Optional.empty() : Optional.of("failed or slow")));
    }

    void discard(ProbeSeries.Attempt attempt) {
        note(series.discard(attempt));
    }

    private void note(List<ProbeSeries.Transition> transitions) {
        for (ProbeSeries.Transition transition : transitions) {
            switch (transition) {
                case ProbeSeries.Transition.Stopped stopped ->
                        sinceMs = OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(stopped.atNs()));
                case ProbeSeries.Transition.Recovered recovered -> {
                    ended.add(
                            new Period(
                                    sinceMs.orElseThrow(),
                                    TimeUnit.NANOSECONDS.toMillis(recovered.atNs())));
                    sinceMs = OptionalLong.empty();
                }
            }
        }
    }

    boolean isFailing() {
        return sinceMs.isPresent();
    }

    /** Returns all periods. One that has not ended counts until the given time. */
    List<Period> until(long endMs) {
        List<Period> all = new ArrayList<>(ended);
        sinceMs.ifPresent(fromMs -> all.add(new Period(fromMs, Math.max(fromMs, endMs))));
        return all;
    }
}
