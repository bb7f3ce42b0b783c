package io.aplomb.monitoring.mon;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.Severity;
import io.aplomb.base.Suggestions;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.base.config.Status;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.model.TimePeriod;
import io.aplomb.monitoring.mon.Directive.Scope;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parser for mon.cf. It continues after an invalid line so that all errors are reported at once.
 * Any error rejects the configuration.
 */
public final class MonFile {

    private static final Pattern VARIABLE = Pattern.compile("(\\w+)\\s*=\\s*(.*)");
    private static final Pattern ENVIRONMENT = Pattern.compile("([A-Z_][A-Z0-9_]*)=(.*)");
    private static final Pattern LABEL =
            Pattern.compile("([a-z_]\\w*)\\s*:\\s*", Pattern.CASE_INSENSITIVE);
    private static final String TAG = "[a-zA-Z0-9_.-]+";

    private final Diagnostics diagnostics = new Diagnostics();
    private final SettingsDraft settings = new SettingsDraft();
    private final Map<String, List<String>> groups = new LinkedHashMap<>();
    private final Map<ServiceName, ServiceDraft> services = new LinkedHashMap<>();
    private final Map<String, LogicalLine> watches = new LinkedHashMap<>();
    private final Map<String, LogicalLine> groupLines = new LinkedHashMap<>();

    /** Type of the current record, or null between records. */
    private @Nullable String record;

    /** Host group of the current record. */
    private String group = "";

    private @Nullable ServiceDraft service;

    private MonFile() {}

    /**
     * Result of parsing.
     *
     * @param config empty if there are errors
     */
    public record Result(Optional<MonitorConfig> config, List<Diagnostic> diagnostics) {
        public Result {
            diagnostics = List.copyOf(diagnostics);
        }
    }

    /**
     * Parses a configuration.
     *
     * @param file the file name to use in messages
     */
    public static Result read(String file, String text) {
        MonFile reader = new MonFile();
        List<String> lines = text.lines().toList();
        reader.diagnostics.source(file, lines);
        LogicalLine.of(file, lines).forEach(reader::processLine);
        reader.watches.forEach(reader::defaultToHost);
        MonitorConfig config =
                new MonitorConfig(
                        reader.settings.settings(),
                        reader.groups,
                        reader.services.values().stream().map(ServiceDraft::service).toList());
        CrossChecks.check(config, reader.watches, reader.groupLines, reader.diagnostics);
        return new Result(
                reader.diagnostics.hasErrors() ? Optional.empty() : Optional.of(config),
                reader.diagnostics.all());
    }

    /**
     * Treats a watch without a hostgroup as a single host, as Mon does. Services that only receive
     * traps need no host.
     */
    private void defaultToHost(String watched, LogicalLine line) {
        if (groups.putIfAbsent(watched, List.of(watched)) == null
                && services.values().stream()
                        .anyMatch(
                                each -> each.hasMonitor() && each.name().group().equals(watched))) {
            diagnostics.notice(
                    line.position(0),
                    line.text().length(),
                    "there is no hostgroup '%s': it is treated as a host name".formatted(watched));
        }
    }

    private void processLine(LogicalLine line) {
        try {
            if (line.text().isEmpty()) {
                record = null;
                service = null;
            } else {
                parseLine(line);
            }
        } catch (InvalidLineException refusal) {
            if (refusal.diagnostic() != null) {
                diagnostics.add(refusal.diagnostic());
            }
        }
    }

    private void parseLine(LogicalLine line) throws InvalidLineException {
        boolean watching = "watch".equals(record);
        Matcher variable = VARIABLE.matcher(line.text());
        if (!watching && variable.matches()) {
            Entry entry = new Entry(line, variable.group(1), variable.start(2));
            if (isEffective(lookUp(entry, Scope.VARIABLE))) {
                settings.apply(entry);
            }
            return;
        }
        Entry entry = Entry.of(line);
        Optional<Directive> recordDirective = DirectiveTable.find(Scope.RECORD, entry.name());
        if (recordDirective.isPresent() && !entry.value().isEmpty()) {
            beginRecord(entry, recordDirective.get());
        } else if ("hostgroup".equals(record)) {
            addHosts(entry.line().text());
        } else if (watching) {
            watch(entry);
        } else if (record == null) {
            throw outsideRecord(entry);
        }
    }

    /**
     * Returns an error for a line outside a record. Mon silently ignores such lines, losing their
     * settings.
     */
    private static InvalidLineException outsideRecord(Entry entry) {
        boolean belongsInWatch =
                DirectiveTable.find(Scope.SERVICE, entry.name()).isPresent()
                        || DirectiveTable.find(Scope.PERIOD, entry.name()).isPresent();
        return refusal(
                entry,
                "'%s' is outside a record".formatted(entry.name()),
                belongsInWatch
                        ? "a blank line ended the preceding watch: remove that line"
                        : "a line begins with hostgroup, watch, or a variable and '='");
    }

    private void beginRecord(Entry entry, Directive directive) throws InvalidLineException {
        record = entry.name();
        service = null;
        reportStatus(entry, directive);
        String[] tokens = entry.value().split("\\s+");
        if (!tokens[0].matches(TAG)) {
            throw entry.refusal(
                    "'%s' is not a valid group name".formatted(tokens[0]),
                    "names have letters, digits, '.', '-' and '_'");
        }
        group = tokens[0];
        if (record.equals("hostgroup")) {
            groups.put(group, new ArrayList<>());
            groupLines.put(group, entry.line());
            addHosts(entry.value().substring(tokens[0].length()));
        } else if (record.equals("watch")) {
            if (watches.putIfAbsent(group, entry.line()) != null) {
                throw entry.refusal(
                        "the group '%s' already has a watch".formatted(group),
                        "put all services of a group into one watch");
            }
        }
    }

    private void addHosts(String text) {
        for (String host : text.strip().split("\\s+")) {
            if (!host.isEmpty()) {
                groups.getOrDefault(group, new ArrayList<>()).add(host);
            }
        }
    }

    private void watch(Entry entry) throws InvalidLineException {
        if (entry.name().equals("service")) {
            beginService(entry);
            return;
        }
        ServiceDraft current = service;
        if (current == null) {
            throw refusal(
                    entry,
                    "'%s' belongs to a service".formatted(entry.name()),
                    "write 'service NAME' before it");
        }
        Matcher environment = ENVIRONMENT.matcher(entry.line().text());
        if (environment.matches()) {
            current.environment(
                    environment.group(1),
                    environment.group(2),
                    new Entry(entry.line(), environment.group(1), environment.start(2)));
        } else if (entry.name().equals("period")) {
            beginPeriod(entry, current);
        } else if (current.period().isPresent()) {
            if (isEffective(lookUp(entry, Scope.PERIOD))) {
                current.period().get().apply(entry, current.intervalMs());
            }
        } else if (isEffective(lookUp(entry, Scope.SERVICE))) {
            current.apply(entry);
        }
    }

    private void beginService(Entry entry) throws InvalidLineException {
        String name = entry.value().strip();
        if (!name.matches(TAG)) {
            throw entry.refusal(
                    "'%s' is not a valid service name".formatted(name),
                    "names have letters, digits, '.', '-' and '_'");
        }
        ServiceName full = new ServiceName(group, name);
        ServiceDraft draft = new ServiceDraft(full, entry.position(), settings.defaults());
        service = draft;
        if (services.putIfAbsent(full, draft) != null) {
            throw entry.refusal(
                    "the group '%s' already has a service '%s'".formatted(group, name),
                    "give it another name");
        }
    }

    private static void beginPeriod(Entry entry, ServiceDraft service) throws InvalidLineException {
        Matcher label = LABEL.matcher(entry.value());
        boolean labelled = label.lookingAt();
        int at = entry.valueAt() + (labelled ? label.end() : 0);
        TimePeriod when = TimePeriodReader.read(entry.line(), at);
        String name = labelled ? label.group(1) : entry.value();
        if (!service.beginPeriod(new PeriodDraft(name, when))) {
            throw entry.refusal(
                    "the service already has a period '%s'".formatted(name),
                    "give one of them a label, as in: period SECOND: " + when.text());
        }
    }

    /** Looks up a directive. Rejects an unknown one and suggests the closest. */
    private Directive lookUp(Entry entry, Scope scope) throws InvalidLineException {
        Optional<Directive> directive = DirectiveTable.find(scope, entry.name());
        if (directive.isPresent()) {
            reportStatus(entry, directive.get());
            return directive.get();
        }
        if (scope == Scope.PERIOD && DirectiveTable.find(Scope.SERVICE, entry.name()).isPresent()) {
            throw refusal(
                    entry,
                    "'%s' belongs to the service, not to a period".formatted(entry.name()),
                    "write it before the first period of the service");
        }
        if (scope == Scope.SERVICE && DirectiveTable.find(Scope.PERIOD, entry.name()).isPresent()) {
            throw refusal(
                    entry,
                    "'%s' belongs to a period".formatted(entry.name()),
                    "write a period before it, such as: period wd {Sun-Sat}");
        }
        throw refusal(
                entry,
                "unknown directive '%s'".formatted(entry.name()),
                scope == Scope.VARIABLE
                        ? DirectiveTable.advice(entry.name(), List.of(scope))
                        : DirectiveTable.advice(
                                entry.name(), List.of(Scope.SERVICE, Scope.PERIOD)));
    }

    /** Reports a directive that is unsupported or has no effect. */
    private void reportStatus(Entry entry, Directive directive) throws InvalidLineException {
        if (directive.status() == Status.REFUSED) {
            throw refusal(entry, "'%s' is not supported".formatted(entry.name()), directive.note());
        }
        if (directive.status() == Status.ACCEPTED) {
            diagnostics.notice(
                    entry.position(),
                    entry.name().length(),
                    "'%s' has no effect: %s".formatted(entry.name(), directive.note()));
        }
    }

    private static boolean isEffective(Directive directive) {
        return directive.status().isEffective();
    }

    /** Returns an error located at the directive. */
    private static InvalidLineException refusal(Entry entry, String message, String advice) {
        return new InvalidLineException(
                new Diagnostic(
                        Severity.ERROR,
                        entry.position(),
                        message,
                        entry.name().length(),
                        null,
                        advice));
    }

    /** Returns a suggestion for an undefined service. */
    static String advice(ServiceName unknown, List<ServiceName> known) {
        return Suggestions.advice(
                unknown.toString(), known.stream().map(ServiceName::toString).toList());
    }
}
