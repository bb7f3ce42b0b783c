package io.aplomb.doctor;

import com.google.gson.Gson;
import com.google.gson.JsonParseException;
import io.aplomb.doctor.check.BackupChecks;
import io.aplomb.doctor.check.CheckRunner;
import io.aplomb.doctor.check.DatabaseChecks;
import io.aplomb.doctor.check.DetectedProblem;
import io.aplomb.doctor.check.HeartbeatChecks;
import io.aplomb.doctor.check.MirrorChecks;
import io.aplomb.doctor.check.PlatformChecks;
import io.aplomb.doctor.check.Problem;
import io.aplomb.doctor.check.RefusedWrites;
import io.aplomb.doctor.check.SiteChecks;
import io.aplomb.doctor.check.VolumeChecks;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.MachineFacts;
import io.aplomb.doctor.facts.NodeSummary;
import io.aplomb.doctor.gather.ApplicationOutput;
import io.aplomb.doctor.gather.FactGatherer;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Diagnoses machines. Each machine examines itself and returns a {@link Report} in the requested
 * language; the requester compares the reports.
 */
public final class Doctor {
    private static final Gson GSON = new Gson();

    /** The errors that the verdict on the status finds by itself, and sooner. */
    private static final Set<String> IN_VERDICT =
            Set.of(
                    Problem.CERTIFICATE_EXPIRED.id(),
                    Problem.DATABASE_NO_PRIMARY.id(),
                    Problem.VOLUME_FAILING.id(),
                    Problem.TWO_NODES.id());

    private final FactGatherer gatherer;
    private final DoctorMessages messages;
    private final boolean french;

    /**
     * @param gatherer collects the facts of this machine
     */
    public Doctor(FactGatherer gatherer, boolean french) {
        this.gatherer = gatherer;
        this.messages = new DoctorMessages(french);
        this.french = french;
    }

    /** A machine's summary and its findings about itself. */
    record Report(NodeSummary card, List<Finding> findings) {}

    /** The result of asking another machine for its report. */
    public sealed interface MachineResponse {
        /** Returns the name of the machine. */
        String machine();

        /**
         * The machine returned its report.
         *
         * @param report a line from {@link Doctor#report}
         * @param receivedMs the local time of arrival
         */
        record Examined(String machine, String report, long askedMs, long receivedMs)
                implements MachineResponse {}

        /** The machine did not respond. */
        record Unreachable(String machine, String reason) implements MachineResponse {}

        /** The machine has not finished yet. */
        record Busy(String machine) implements MachineResponse {}
    }

    /** Returns this machine's report as one line of JSON. */
    String report(ClusterFacts data) {
        return GSON.toJson(examine(data));
    }

    List<String> errors(ClusterFacts data) {
        return errors(examine(data).findings());
    }

    static List<String> errors(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> rank(finding) == Problem.Severity.ERROR.ordinal())
                .filter(finding -> !IN_VERDICT.contains(finding.id()))
                .map(Finding::title)
                .toList();
    }

    private Report examine(ClusterFacts data) {
        MachineFacts facts = gatherer.gather(data.cib(), data.databases());
        List<DetectedProblem> found =
                new ArrayList<>(
                        CheckRunner.of(facts, OffsetDateTime.now(ZoneId.systemDefault()), french));
        found.addAll(HeartbeatChecks.of(data.heartbeats()));
        found.addAll(DatabaseChecks.of(data.databases()));
        found.addAll(VolumeChecks.of(data.volumes()));
        // In a platform, Gluster's ports are among the required ones.
        if (facts.configurations().internalPorts().isEmpty()) {
            found.addAll(
                    VolumeChecks.firewall(
                            facts.firewall(), data.volumes(), facts.card().machine()));
        }
        found.addAll(BackupChecks.of(data.backups()));
        found.addAll(MirrorChecks.of(data.mirrors()));
        for (ApplicationOutput output : data.cib().map(ApplicationOutput::read).orElse(List.of())) {
            found.addAll(
                    new RefusedWrites(output.parameters())
                            .problems(output.application(), output.lines()));
        }
        data.site().ifPresent(site -> found.addAll(SiteChecks.of(site)));
        found.sort(Comparator.comparing(DetectedProblem::severity));
        return new Report(facts.card(), findings(facts.card().machine(), found));
    }

    /** Returns the findings for this machine, followed by those for the others, which it awaits. */
    List<Finding> platform(ClusterFacts data, CompletableFuture<List<MachineResponse>> others) {
        Report local = examine(data);
        List<Finding> all = new ArrayList<>(orHealthy(local.card().machine(), local.findings()));
        for (MachineResponse response : others.join()) {
            all.addAll(findings(Optional.of(local.card()), response));
        }
        return all;
    }

    /**
     * Returns the findings for the given responses, comparing every machine with the first that
     * returned a report.
     */
    List<Finding> platform(List<MachineResponse> responses) {
        Optional<NodeSummary> first =
                responses.stream()
                        .flatMap(response -> report(response).stream())
                        .map(Report::card)
                        .findFirst();
        return responses.stream().flatMap(response -> findings(first, response).stream()).toList();
    }

    private List<Finding> orHealthy(String machine, List<Finding> findings) {
        if (findings.stream().anyMatch(each -> rank(each) != Problem.Severity.FINE.ordinal())) {
            return findings;
        }
        List<Finding> all =
                new ArrayList<>(findings(machine, List.of(DetectedProblem.of(Problem.HEALTHY))));
        all.addAll(findings);
        return all;
    }

    private List<Finding> findings(Optional<NodeSummary> first, MachineResponse response) {
        String machine = response.machine();
        Optional<Report> remote = report(response);
        if (!(response instanceof MachineResponse.Examined examined) || remote.isEmpty()) {
            return findings(machine, List.of(missingReport(response)));
        }
        List<Finding> all = new ArrayList<>();
        first.filter(card -> !card.machine().equals(machine))
                .map(card ->
                        PlatformChecks.compare(
                                card,
                                remote.get().card(),
                                examined.askedMs(),
                                examined.receivedMs()))
                .ifPresent(compared -> all.addAll(findings(machine, compared)));
        all.addAll(remote.get().findings());
        return orHealthy(
                machine, all.stream().sorted(Comparator.comparingInt(Doctor::rank)).toList());
    }

    /**
     * Parses the report in a response; empty if there is none, or it comes from an incompatible
     * version.
     */
    private static Optional<Report> report(MachineResponse response) {
        try {
            return response instanceof MachineResponse.Examined examined
                    ? Optional.ofNullable(GSON.fromJson(examined.report(), Report.class))
                    : Optional.empty();
        } catch (JsonParseException otherVersion) {
            return Optional.empty();
        }
    }

    private static DetectedProblem missingReport(MachineResponse response) {
        return switch (response) {
            case MachineResponse.Busy _ -> DetectedProblem.of(Problem.MACHINE_BUSY);
            case MachineResponse.Unreachable(var _, String reason) ->
                    DetectedProblem.of(Problem.MACHINE_SILENT, "reason", reason);
            case MachineResponse.Examined(var _, String unreadable, long _, long _) ->
                    DetectedProblem.of(Problem.MACHINE_SILENT, "reason", unreadable);
        };
    }

    /** Returns the sort key, most severe first. */
    private static int rank(Finding finding) {
        return Problem.Severity.valueOf(finding.severity().toUpperCase(Locale.ROOT)).ordinal();
    }

    /** Returns the findings for configuration files alone. */
    List<Finding> files(Configurations configurations) {
        String name = messages.raw("files");
        return orHealthy(
                name,
                findings(
                        name,
                        CheckRunner.of(
                                configurations,
                                OffsetDateTime.now(ZoneId.systemDefault()),
                                french)));
    }

    /** Localizes the detected problems. */
    private List<Finding> findings(String machine, List<DetectedProblem> found) {
        return found.stream().map(each -> messages.finding(machine, each)).toList();
    }
}
