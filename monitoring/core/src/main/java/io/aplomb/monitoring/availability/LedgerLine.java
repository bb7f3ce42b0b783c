package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.AvailabilityState;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.CRC32;

/**
 * Line of a ledger file: a timestamp, a record and a four-digit checksum. The checksum confines the
 * damage of a truncated or corrupted line to that line.
 */
public sealed interface LedgerLine {

    /** Returns the timestamp in epoch milliseconds. */
    long atMs();

    /**
     * The state of a service changed.
     *
     * @param continued whether the state continues from before this line
     */
    record Changed(long atMs, ServiceName service, AvailabilityState presence, boolean continued)
            implements LedgerLine {}

    /** The objective of a service was set. */
    record ObjectiveSet(long atMs, ServiceName service, AvailabilityObjective expectation)
            implements LedgerLine {}

    /** Monitoring stopped. */
    record Ended(long atMs) implements LedgerLine {}

    /** Summary of a compacted time range. */
    record Summary(ServiceName service, Totals sum) implements LedgerLine {
        @Override
        public long atMs() {
            return sum.fromMs();
        }
    }

    /** Time range with its totals, in milliseconds. */
    record Totals(long fromMs, long toMs, long upMs, long downMs, long plannedMs, int outages) {}

    /** Returns the line as stored, including the newline. */
    default String text() {
        String text =
                switch (this) {
                    case Changed line ->
                            "%d %s %s"
                                    .formatted(
                                            line.atMs(),
                                            line.continued()
                                                    ? code(line.presence()).toLowerCase(Locale.ROOT)
                                                    : code(line.presence()),
                                            line.service());
                    case ObjectiveSet line ->
                            "%d E %s %s %d %s"
                                    .formatted(
                                            line.atMs(),
                                            line.service(),
                                            line.expectation().target(),
                                            line.expectation().intervalMs(),
                                            line.expectation().layer());
                    case Ended line -> "%d X".formatted(line.atMs());
                    case Summary line ->
                            "%d S %s %d %d %d %d %d"
                                    .formatted(
                                            line.sum().fromMs(),
                                            line.service(),
                                            line.sum().toMs(),
                                            line.sum().upMs(),
                                            line.sum().downMs(),
                                            line.sum().plannedMs(),
                                            line.sum().outages());
                };
        return text + ' ' + checksum(text) + '\n';
    }

    private static String code(AvailabilityState presence) {
        return switch (presence) {
            case UP -> "U";
            case DOWN -> "D";
            case PLANNED -> "P";
            case UNKNOWN -> "N";
        };
    }

    private static String checksum(String text) {
        CRC32 sum = new CRC32();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        return String.format(Locale.ROOT, "%04x", sum.getValue() & 0xffff);
    }

    /** Parses a line. Returns empty if it is corrupt. */
    static Optional<LedgerLine> parse(String line) {
        int last = line.lastIndexOf(' ');
        if (last < 0 || !line.substring(last + 1).equals(checksum(line.substring(0, last)))) {
            return Optional.empty();
        }
        try {
            return Optional.of(parse(line.substring(0, last).split(" ", 6)));
        } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException unknown) {
            return Optional.empty();
        }
    }

    private static LedgerLine parse(String[] cells) {
        long atMs = Long.parseLong(cells[0]);
        return switch (cells[1]) {
            case "X" -> new Ended(atMs);
            case "E" ->
                    new ObjectiveSet(
                            atMs,
                            service(cells[2]),
                            new AvailabilityObjective(
                                    cells[5],
                                    Double.parseDouble(cells[3]),
                                    Long.parseLong(cells[4])));
            case "S" -> {
                String[] rest = cells[5].split(" ", -1);
                yield new Summary(
                        service(cells[2]),
                        new Totals(
                                atMs,
                                Long.parseLong(cells[3]),
                                Long.parseLong(cells[4]),
                                Long.parseLong(rest[0]),
                                Long.parseLong(rest[1]),
                                Integer.parseInt(rest[2])));
            }
            default -> {
                String code = cells[1].toUpperCase(Locale.ROOT);
                for (AvailabilityState each : AvailabilityState.values()) {
                    if (code(each).equals(code)) {
                        yield new Changed(atMs, service(cells[2]), each, !code.equals(cells[1]));
                    }
                }
                throw new IllegalArgumentException(cells[1]);
            }
        };
    }

    private static ServiceName service(String text) {
        int colon = text.indexOf(':');
        return new ServiceName(text.substring(0, colon), text.substring(colon + 1));
    }
}
