package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.availability.LedgerLine.Changed;
import io.aplomb.monitoring.availability.LedgerLine.Ended;
import io.aplomb.monitoring.availability.LedgerLine.Expected;
import io.aplomb.monitoring.availability.LedgerLine.Sum;
import io.aplomb.monitoring.availability.LedgerLine.Summed;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Presence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Long-term availability history. Only state changes are stored, so a stable service takes almost no space, and old data is compacted into daily summaries ({@link #summed}). Gaps between monitoring runs count as unknown. Immutable once read. */
public final class Ledger {

    private static final long DAY_MS = 86_400_000;

    /** History of one service. */
    private static final class Account {
        private final List<Stretch> pieces = new ArrayList<>();
        private Expectation expectation = Expectation.NONE;
        private Presence presence = Presence.UNKNOWN;

        /** Last state other than unknown, so that a measurement gap does not split an outage in two. */
        private Presence known = Presence.UNKNOWN;

        private boolean begins;
        private long sinceMs = Long.MIN_VALUE;

        void close(long atMs) {
            if (sinceMs != Long.MIN_VALUE && atMs > sinceMs) {
                pieces.add(Stretch.of(sinceMs, atMs, presence, begins));
                begins = false;
                sinceMs = atMs;
            }
        }

        void change(long atMs, Presence next, boolean goesOn) {
            close(atMs);
            sinceMs = Math.max(sinceMs, atMs);
            begins = next == Presence.DOWN && known != Presence.DOWN && !goesOn;
            presence = next;
            known = next == Presence.UNKNOWN ? known : next;
        }

        void add(Sum sum) {
            close(sum.fromMs());
            pieces.add(
                    new Stretch(
                            sum.fromMs(),
                            sum.toMs(),
                            sum.upMs(),
                            sum.downMs(),
                            sum.plannedMs(),
                            sum.outages()));
            sinceMs = sum.toMs();
            presence = Presence.UNKNOWN;
        }
    }

    private final Map<ServiceName, Account> accounts = new TreeMap<>();
    private int damaged;

    private Ledger() {}

    /** Parses a ledger. @param untilMs the time of the last measurement */
    public static Ledger read(String text, long untilMs) {
        Ledger ledger = new Ledger();
        long latestMs = untilMs;
        for (String line : text.lines().filter(each -> !each.isEmpty()).toList()) {
            Optional<LedgerLine> read = LedgerLine.parse(line);
            if (read.isEmpty()) {
                ledger.damaged++;
            } else {
                ledger.take(read.get());
                latestMs = Math.max(latestMs, read.get().atMs());
            }
        }
        for (Account account : ledger.accounts.values()) {
            account.close(latestMs);
        }
        return ledger;
    }

    /** Merges the ledgers of several machines. A service that several machines monitored at once counts as down if any of them recorded it as down. */
    public static Ledger together(List<Ledger> ledgers) {
        Map<ServiceName, List<Account>> byService = new TreeMap<>();
        Ledger all = new Ledger();
        for (Ledger each : ledgers) {
            all.damaged += each.damaged;
            each.accounts.forEach(
                    (name, account) -> {
                        if (!account.pieces.isEmpty()) {
                            byService.computeIfAbsent(name, _ -> new ArrayList<>()).add(account);
                        }
                    });
        }
        byService.forEach((name, accounts) -> all.accounts.put(name, together(name, accounts)));
        return all;
    }

    private static Account together(ServiceName name, List<Account> accounts) {
        Account latest =
                accounts.stream()
                        .max(Comparator.comparingLong(Ledger::lastMs))
                        .orElseThrow(() -> new IllegalArgumentException(name.toString()));
        if (accounts.size() == 1) {
            return latest;
        }
        long fromMs =
                accounts.stream()
                        .mapToLong(each -> each.pieces.getFirst().fromMs())
                        .min()
                        .orElseThrow();
        Account one = new Account();
        one.expectation = latest.expectation;
        one.pieces.addAll(
                Layers.merged(
                        accounts.stream().map(each -> each.pieces).toList(),
                        fromMs,
                        lastMs(latest)));
        return one;
    }

    private void take(LedgerLine read) {
        switch (read) {
            case Changed line ->
                    account(line.service()).change(line.atMs(), line.presence(), line.goesOn());
            case Expected line -> account(line.service()).expectation = line.expectation();
            case Summed line -> account(line.service()).add(line.sum());
            case Ended line ->
                    accounts.values()
                            .forEach(each -> each.change(line.atMs(), Presence.UNKNOWN, false));
        }
    }

    private Account account(ServiceName name) {
        return accounts.computeIfAbsent(name, _ -> new Account());
    }

    /** Returns the number of lines that could not be parsed. */
    public int damagedLines() {
        return damaged;
    }

    /** Returns the report for a range in epoch milliseconds. */
    public AvailabilityReport report(long fromMs, long toMs) {
        List<AvailabilityReport.Row> services = new ArrayList<>();
        Map<String, List<List<Stretch>>> layers = new TreeMap<>();
        accounts.forEach(
                (name, account) -> {
                    Figures figures = Figures.of(account.pieces, fromMs, toMs);
                    if (figures.unknownMs() < toMs - fromMs) {
                        services.add(
                                new AvailabilityReport.Row(
                                        name.service(),
                                        name.group(),
                                        account.expectation,
                                        figures,
                                        Strip.of(account.pieces, fromMs, toMs)));
                        layers.computeIfAbsent(account.expectation.layer(), _ -> new ArrayList<>())
                                .add(account.pieces);
                    }
                });
        List<AvailabilityReport.Row> rows = new ArrayList<>();
        layers.forEach((layer, all) -> rows.add(layer(layer, all, fromMs, toMs)));
        return new AvailabilityReport(fromMs, toMs, services, rows);
    }

    private AvailabilityReport.Row layer(
            String layer, List<List<Stretch>> services, long fromMs, long toMs) {
        List<Stretch> merged = Layers.merged(services, fromMs, toMs);
        long intervalMs =
                accounts.values().stream()
                        .map(account -> account.expectation)
                        .filter(each -> each.layer().equals(layer))
                        .mapToLong(Expectation::intervalMs)
                        .max()
                        .orElse(0);
        return new AvailabilityReport.Row(
                layer,
                "",
                new Expectation(layer, 0, intervalMs),
                Figures.of(merged, fromMs, toMs),
                Strip.of(merged, fromMs, toMs));
    }

    /** Returns the ledger's text, with all data before the given time compacted to one line per service and day. The time is rounded down to the start of its UTC day. */
    public String summed(long beforeMs) {
        long borderMs = Math.floorDiv(beforeMs, DAY_MS) * DAY_MS;
        List<LedgerLine> lines = new ArrayList<>();
        accounts.forEach(
                (name, account) -> {
                    lines.add(new Expected(borderMs, name, account.expectation));
                    days(account.pieces, borderMs)
                            .forEach(day -> lines.add(new Summed(name, sum(day))));
                    boolean first = true;
                    for (Stretch piece : account.pieces) {
                        if (piece.toMs() > borderMs) {
                            long from = Math.max(borderMs, piece.fromMs());
                            boolean goesOn = first && piece.fromMs() < borderMs;
                            lines.add(
                                    new Changed(
                                            from,
                                            name,
                                            piece.worst(),
                                            goesOn || piece.outages() == 0));
                            first = false;
                        }
                    }
                    lines.add(new Changed(lastMs(account), name, Presence.UNKNOWN, false));
                });
        StringBuilder text = new StringBuilder();
        lines.forEach(line -> text.append(line.text()));
        return text.toString();
    }

    private static long lastMs(Account account) {
        return account.pieces.isEmpty() ? 0 : account.pieces.getLast().toMs();
    }

    private static Sum sum(Stretch of) {
        return new Sum(
                of.fromMs(), of.toMs(), of.upMs(), of.downMs(), of.plannedMs(), of.outages());
    }

    private static List<Stretch> days(List<Stretch> pieces, long borderMs) {
        Map<Long, Stretch> days = new TreeMap<>();
        for (Stretch piece : pieces) {
            long fromMs = piece.fromMs();
            boolean begins = true;
            while (fromMs < Math.min(piece.toMs(), borderMs)) {
                long day = Math.floorDiv(fromMs, DAY_MS);
                long toMs = Math.min(piece.toMs(), (day + 1) * DAY_MS);
                Stretch part = piece.within(fromMs, toMs);
                Stretch counted = begins ? part : part.withoutOutages();
                days.merge(day, counted, Stretch::and);
                begins = false;
                fromMs = toMs;
            }
        }
        return List.copyOf(days.values());
    }
}
