package io.aplomb.platform.warning;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.ProblemKind;
import io.aplomb.platform.warning.proto.WarningsProto;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The replicated warnings of one machine, or of the whole platform. A warning is alerted when it
 * appears here, and stays as it is while its cause lasts, so it is alerted once. Times are in
 * milliseconds since the epoch. Immutable.
 *
 * @param reducedSinceMs the time from which the redundancy has been incomplete, or 0
 */
public record Warnings(List<Warning> raised, long reducedSinceMs) {
    /** The state without warnings. */
    public static final Warnings NONE = new Warnings(List.of(), 0);

    private static final long REDUCED_LIMIT_MS = Duration.ofHours(1).toMillis();

    private static final String MISSING_NAME = "certificate-incomplete";
    private static final String CERTIFICATE = "certificate-expiring";
    private static final String DISK = "disk-filling";
    private static final String DISK_ALARM = "disk-full-soon";
    private static final long ALARM_HOURS = 24;

    /** Well above the alarm's, so that a varying rate does not repeat it. */
    private static final long ALARM_END_HOURS = 72;

    private static final String UNMEASURED = "disk-unmeasured";
    private static final String REDUNDANCY = "redundancy-reduced";

    /**
     * One warning.
     *
     * @param kind the keyword of its alert
     * @param subject distinguishes the warnings of one kind
     * @param text the facts, and the command to run
     */
    public record Warning(String kind, String subject, String text) {}

    /**
     * Returns the state after an examination of the redundancy, which has found a shortfall or
     * none.
     */
    public Warnings withRedundancy(Optional<PlatformProblem> shortfall, long nowMs) {
        if (shortfall.isEmpty()) {
            return new Warnings(with(REDUNDANCY, "", Optional.empty()).raised, 0);
        }
        long sinceMs = reducedSinceMs == 0 ? nowMs : reducedSinceMs;
        if (nowMs - sinceMs < REDUCED_LIMIT_MS) {
            return new Warnings(raised, sinceMs);
        }
        // A machine that has been offline for so long may not return.
        PlatformProblem problem = shortfall.get();
        String text =
                problem.kind() == ProblemKind.MACHINE_OFFLINE
                        ? problem.text() + "; run: aplomb machine replace " + problem.machine()
                        : problem.withCommand();
        return with(REDUNDANCY, "", Optional.of(text));
    }

    /** Returns the state after an examination of the certificates in a verdict. */
    public Warnings withCertificates(PlatformVerdict verdict) {
        Optional<String> missing =
                verdict.allProblems().stream()
                        .filter(problem -> problem.kind() == ProblemKind.CERTIFICATE_MISSING)
                        .map(PlatformProblem::withCommand)
                        .findFirst();
        return with(MISSING_NAME, "", missing)
                .with(
                        CERTIFICATE,
                        "",
                        verdict.allProblems().stream()
                                .filter(problem ->
                                        problem.kind() == ProblemKind.CERTIFICATE_EXPIRES
                                                || problem.kind()
                                                        == ProblemKind.CERTIFICATE_EXPIRED)
                                .map(PlatformProblem::withCommand)
                                .findFirst());
    }

    /** Returns the state after a measurement of a file system has failed. */
    public Warnings withUnmeasuredDisk(String mountPoint, String reason) {
        String text =
                "the free space of %s is unknown: %s; run: df %1$s".formatted(mountPoint, reason);
        return with(UNMEASURED, mountPoint, Optional.of(text));
    }

    /** Returns the state after a measurement of a file system. */
    public Warnings withDisk(String mountPoint, DiskForecast forecast) {
        Warnings measured = with(UNMEASURED, mountPoint, Optional.empty());
        Optional<Long> present = forecast.presentHours();
        if (present.filter(hours -> hours <= ALARM_HOURS).isPresent()) {
            return measured.with(
                    DISK_ALARM, mountPoint, present.map(hours -> diskText(mountPoint, hours)));
        }
        if (present.filter(hours -> hours > ALARM_END_HOURS).isPresent()) {
            measured = measured.with(DISK_ALARM, mountPoint, Optional.empty());
        }
        if (measured.diskAlarms().stream().anyMatch(alarm -> alarm.subject.equals(mountPoint))) {
            return measured;
        }
        Optional<String> text = forecast.warningHours().map(hours -> diskText(mountPoint, hours));
        return text.isPresent() || forecast.isSafe()
                ? measured.with(DISK, mountPoint, text)
                : measured;
    }

    private static String diskText(String mountPoint, long hours) {
        return "%1$s will be full in about %2$d hours; to see what grows, run: du -xh --max-depth=3 %1$s"
                .formatted(mountPoint, hours);
    }

    /** Returns the state without the alarms of the file systems that are no longer mounted. */
    public Warnings withMounted(Collection<String> mountPoints) {
        return new Warnings(
                raised.stream()
                        .filter(each ->
                                !each.kind.equals(DISK_ALARM) || mountPoints.contains(each.subject))
                        .toList(),
                reducedSinceMs);
    }

    /**
     * Returns the warnings that are urgent: each is a problem of the status, and its end is
     * alerted.
     */
    public List<Warning> diskAlarms() {
        return raised.stream().filter(each -> each.kind.equals(DISK_ALARM)).toList();
    }

    /** Returns the lines that the {@link #diskAlarms} add to the machine's status. */
    public List<String> problems() {
        return diskAlarms().stream()
                .map(alarm ->
                        "%1$s will be full within a day at its present rate; run: du -xh --max-depth=3 %1$s"
                                .formatted(alarm.subject))
                .toList();
    }

    private Warnings with(String kind, String subject, Optional<String> text) {
        Predicate<Warning> same = each -> each.kind.equals(kind) && each.subject.equals(subject);
        if (raised.stream().anyMatch(same) == text.isPresent()) {
            return this;
        }
        List<Warning> changed = new ArrayList<>(raised);
        changed.removeIf(same);
        text.ifPresent(present -> changed.add(new Warning(kind, subject, present)));
        return new Warnings(List.copyOf(changed), reducedSinceMs);
    }

    /** Returns the stored form. */
    public ByteString encode() {
        WarningsProto.Warnings.Builder out =
                WarningsProto.Warnings.newBuilder().setReducedSinceMs(reducedSinceMs);
        raised.forEach(each ->
                out.addRaised(
                        WarningsProto.Warnings.Warning.newBuilder()
                                .setKind(each.kind)
                                .setSubject(each.subject)
                                .setText(each.text)));
        return out.build().toByteString();
    }

    /**
     * Reads the stored form.
     *
     * @throws IllegalArgumentException if the bytes are not the result of {@link #encode}
     */
    public static Warnings decode(ByteString bytes) {
        try {
            WarningsProto.Warnings it = WarningsProto.Warnings.parseFrom(bytes);
            return new Warnings(
                    it.getRaisedList().stream()
                            .map(each ->
                                    new Warning(each.getKind(), each.getSubject(), each.getText()))
                            .toList(),
                    it.getReducedSinceMs());
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("not the warnings of a platform", damaged);
        }
    }
}
