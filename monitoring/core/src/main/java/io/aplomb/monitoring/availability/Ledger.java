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

/**
 * Years of measurements. Only changes are written, so that a service costs next to nothing while
 * nothing happens to it; what is long past is summed up by days ({@link #summed}). What lies
 * between the end of one measurement and the begin of the next one is known to nobody.
 */
public final class Ledger {

    private static final long DAY_MS = 86_400_000;

    /** What is known of a service. */
    private static final class Account {
        private final List<Stretch> pieces = new ArrayList<>();
        private Expectation expectation = Expectation.NONE;
        private Presence presence = Presence.UNKNOWN;

        /** What it was last, when somebody knew it: a gap within an outage makes it not two. */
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

    /**
     * Reads one.
     *
     * @param untilMs when somebody measured last
     */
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

    /**
     * What several machines have measured, as one ledger. A service that several of them watched at
     * the same time was away when one of them says so.
     */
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

    /** Lines that could not be read. */
    public int damagedLines() {
        return damaged;
    }

    /** What was measured between two moments, in milliseconds since 1970. */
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

    /**
     * The same ledger with one line for each service and day before a moment, which is brought
     * forward to the begin of its day (UTC).
     */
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
