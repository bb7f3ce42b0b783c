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

/** Diagnoses machines. Each machine examines itself and returns a {@link Report} in the requested language; the requester compares the reports. */
public final class Doctor {
    private static final Gson GSON = new Gson();

    private final FactGatherer gatherer;
    private final DoctorWords words;
    private final boolean french;

    /** @param gatherer collects the facts of this machine */
    public Doctor(FactGatherer gatherer, boolean french) {
        this.gatherer = gatherer;
        this.words = new DoctorWords(french);
        this.french = french;
    }

    /** A machine's summary and its findings about itself. */
    record Report(Card card, List<Finding> findings) {}

    /** The result of asking another machine for its report. */
    public sealed interface Answer {
        /** Returns the name of the machine. */
        String machine();

        /** The machine returned its report. @param report a line from {@link Doctor#report} @param receivedMs the local time of arrival */
        record Examined(String machine, String report, long askedMs, long receivedMs)
                implements Answer {}

        /** The machine did not respond. */
        record Silent(String machine, String reason) implements Answer {}

        /** The machine has not finished yet. */
        record Busy(String machine) implements Answer {}
    }

    /** Returns this machine's report as one line of JSON. */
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

    /** Returns the findings for this machine, followed by those for the others. @param base the CIB of the local cluster; empty if there is none */
    List<Finding> platform(Optional<Element> base, List<Answer> others) {
        Report here = examined(base);
        List<Finding> all = new ArrayList<>(orHealthy(here.card().machine(), here.findings()));
        for (Answer answer : others) {
            all.addAll(findings(Optional.of(here.card()), answer));
        }
        return all;
    }

    /** Returns the findings for the given responses, comparing every machine with the first that returned a report. */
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

    /** Parses the report in a response; empty if there is none, or it comes from an incompatible version. */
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

    /** Returns the sort key, most severe first. */
    private static int rank(Finding finding) {
        return Problem.Severity.valueOf(finding.severity().toUpperCase(Locale.ROOT)).ordinal();
    }

    /** Returns the findings for configuration files alone. */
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

    /** Localizes the detected problems. */
    private List<Finding> findings(String machine, List<Found> found) {
        return found.stream().map(each -> words.finding(machine, each)).toList();
    }
}
