package io.aplomb.doctor;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.aplomb.cluster.model.Element;
import io.aplomb.doctor.check.Examination;
import io.aplomb.doctor.check.Found;
import io.aplomb.doctor.check.PlatformChecks;
import io.aplomb.doctor.check.Problem;
import io.aplomb.doctor.facts.Card;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.gather.FactGatherer;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Examines machines. Each one examines itself and hands on a {@link Report} in the language that it
 * was asked in; who asked compares them.
 */
public final class Doctor {
    private static final Gson GSON = new Gson();

    private final FactGatherer gatherer;
    private final DoctorWords words;
    private final boolean french;

    /**
     * For this machine.
     *
     * @param gatherer asks it
     */
    public Doctor(FactGatherer gatherer, boolean french) {
        this.gatherer = gatherer;
        this.words = new DoctorWords(french);
        this.french = french;
    }

    /** What a machine says of itself. */
    record Report(Card card, List<Finding> findings) {}

    /** What came of asking another machine. */
    public sealed interface Answer {
        /** Who was asked. */
        String machine();

        /**
         * It has examined itself.
         *
         * @param report a line of {@link Doctor#report}
         * @param receivedMs the clock here when it came
         */
        record Examined(String machine, String report, long askedMs, long receivedMs)
                implements Answer {}

        /** It does not answer, for a reason. */
        record Silent(String machine, String reason) implements Answer {}

        /** It is still at it. */
        record Busy(String machine) implements Answer {}
    }

    /** This machine's report for others, a line of JSON. */
    public String report(Optional<Element> base) {
        return GSON.toJson(examined(base));
    }

    private Report examined(Optional<Element> base) {
        MachineFacts facts = gatherer.gather(base);
        List<Finding> findings =
                findings(
                        facts.card().machine(),
                        Examination.of(facts, OffsetDateTime.now(ZoneId.systemDefault()), french));
        return new Report(facts.card(), findings);
    }

    /**
     * What is found on this machine and on others, this one first.
     *
     * @param base of the cluster that runs here; empty for none
     */
    List<Finding> platform(Optional<Element> base, List<Answer> others) {
        Report here = examined(base);
        List<Finding> all = new ArrayList<>(orHealthy(here.card().machine(), here.findings()));
        for (Answer answer : others) {
            all.addAll(findings(Optional.of(here.card()), answer));
        }
        return all;
    }

    /** The same of what machines have answered; all are compared with the first that has. */
    List<Finding> platform(List<Answer> answers) {
        Optional<Card> first =
                answers.stream()
                        .flatMap(answer -> report(answer).stream())
                        .map(Report::card)
                        .findFirst();
        return answers.stream().flatMap(answer -> findings(first, answer).stream()).toList();
    }

    private List<Finding> orHealthy(String machine, List<Finding> findings) {
        return findings.isEmpty()
                ? findings(machine, List.of(Found.of(Problem.HEALTHY)))
                : findings;
    }

    private List<Finding> findings(Optional<Card> first, Answer answer) {
        String machine = answer.machine();
        Optional<Report> there = report(answer);
        if (!(answer instanceof Answer.Examined examined) || there.isEmpty()) {
            return findings(machine, List.of(without(answer)));
        }
        List<Finding> all = new ArrayList<>();
        first.filter(card -> !card.machine().equals(machine))
                .map(
                        card ->
                                PlatformChecks.compare(
                                        card,
                                        there.get().card(),
                                        examined.askedMs(),
                                        examined.receivedMs()))
                .ifPresent(compared -> all.addAll(findings(machine, compared)));
        all.addAll(there.get().findings());
        return orHealthy(
                machine, all.stream().sorted(Comparator.comparingInt(Doctor::rank)).toList());
    }

    /** Empty for none, and for one of another version that cannot be read here. */
    private static Optional<Report> report(Answer answer) {
        try {
            return answer instanceof Answer.Examined examined
                    ? Optional.ofNullable(GSON.fromJson(examined.report(), Report.class))
                    : Optional.empty();
        } catch (JsonParseException otherVersion) {
            return Optional.empty();
        }
    }

    private static Found without(Answer answer) {
        return switch (answer) {
            case Answer.Busy _ -> Found.of(Problem.MACHINE_BUSY);
            case Answer.Silent(var _, String reason) ->
                    Found.of(Problem.MACHINE_SILENT, "reason", reason);
            case Answer.Examined(var _, String unreadable, long _, long _) ->
                    Found.of(Problem.MACHINE_SILENT, "reason", unreadable);
        };
    }

    /** From bad to good. */
    private static int rank(Finding finding) {
        return Problem.Severity.valueOf(finding.severity().toUpperCase(Locale.ROOT)).ordinal();
    }

    /** What is found in configurations alone. */
    List<Finding> files(Configurations configurations) {
        String name = words.raw("files");
        return orHealthy(
                name,
                findings(
                        name,
                        Examination.of(
                                configurations,
                                OffsetDateTime.now(ZoneId.systemDefault()),
                                french)));
    }

    /** In words. */
    private List<Finding> findings(String machine, List<Found> found) {
        return found.stream().map(each -> words.finding(machine, each)).toList();
    }
}
