package io.aplomb.platform.warning;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.aplomb.platform.plan.Redundancy;
import io.aplomb.platform.warning.proto.WarningsProto;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /** Automatic renewal begins with a third of the lifetime left, and must come first. */
    private static final int LIFETIME_SHARE = 4;

    private static final long MAX_NOTICE_MS = Duration.ofDays(21).toMillis();
    private static final String CERTIFICATE = "certificate-expiring";
    private static final String DISK = "disk-filling";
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
    public Warnings withRedundancy(Optional<Redundancy.Shortfall> shortfall, long nowMs) {
        long sinceMs = shortfall.isEmpty() ? 0 : reducedSinceMs == 0 ? nowMs : reducedSinceMs;
        Optional<Warning> warning =
                shortfall
                        .filter(_ -> nowMs - sinceMs >= REDUCED_LIMIT_MS)
                        .map(
                                each ->
                                        new Warning(
                                                REDUNDANCY,
                                                "",
                                                "%s; run: %s"
                                                        .formatted(each.text(), each.advice())));
        return new Warnings(with(REDUNDANCY, "", warning).raised, sinceMs);
    }

    /** Returns the state after an examination of the certificate that clients get. */
    public Warnings withCertificate(long fromMs, long untilMs, long nowMs) {
        String text =
                "it is valid until %s; renew it; to see its file, run: aplomb doctor"
                        .formatted(Instant.ofEpochMilli(untilMs));
        long noticeMs = Math.min(MAX_NOTICE_MS, (untilMs - fromMs) / LIFETIME_SHARE);
        return with(
                CERTIFICATE,
                "",
                Optional.of(new Warning(CERTIFICATE, "", text))
                        .filter(_ -> untilMs - nowMs < noticeMs));
    }

    /** Returns the state after a measurement of a file system. */
    public Warnings withDisk(String mountPoint, DiskForecast forecast) {
        if (forecast.isSafe()) {
            return with(DISK, mountPoint, Optional.empty());
        }
        return forecast.warningHours()
                .map(
                        hours ->
                                "%1$s will be full in about %2$d hours; to see what grows, run: du -xh --max-depth=3 %1$s"
                                        .formatted(mountPoint, hours))
                .map(
                        text ->
                                with(
                                        DISK,
                                        mountPoint,
                                        Optional.of(new Warning(DISK, mountPoint, text))))
                .orElse(this);
    }

    private Warnings with(String kind, String subject, Optional<Warning> current) {
        Predicate<Warning> same = each -> each.kind.equals(kind) && each.subject.equals(subject);
        return raised.stream().anyMatch(same) == current.isPresent()
                ? this
                : new Warnings(
                        Stream.concat(raised.stream().filter(same.negate()), current.stream())
                                .toList(),
                        reducedSinceMs);
    }

    /** Returns the stored form. */
    public ByteString encode() {
        WarningsProto.Warnings.Builder out =
                WarningsProto.Warnings.newBuilder().setReducedSinceMs(reducedSinceMs);
        raised.forEach(
                each ->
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
                            .map(
                                    each ->
                                            new Warning(
                                                    each.getKind(),
                                                    each.getSubject(),
                                                    each.getText()))
                            .toList(),
                    it.getReducedSinceMs());
        } catch (InvalidProtocolBufferException damaged) {
            throw new IllegalArgumentException("not the warnings of a platform", damaged);
        }
    }
}
