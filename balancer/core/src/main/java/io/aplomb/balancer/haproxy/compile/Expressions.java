package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.ArgumentType;
import io.aplomb.balancer.expr.Reference;
import io.aplomb.balancer.expr.Requirement;
import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.UsePoint;
import io.aplomb.balancer.expr.acl.AclParser;
import io.aplomb.balancer.expr.acl.AclTable;
import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.acl.ConditionParser;
import io.aplomb.balancer.expr.acl.Criterion;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.balancer.expr.log.LogFormatParser;
import io.aplomb.balancer.expr.log.LogFormats;
import io.aplomb.balancer.expr.log.LogUse;
import io.aplomb.balancer.expr.parser.SampleParser;
import io.aplomb.balancer.expr.pattern.PatternSets;
import io.aplomb.balancer.expr.pattern.SampleResources;
import io.aplomb.balancer.expr.value.Regexes;
import io.aplomb.balancer.haproxy.value.Placeholders;
import io.aplomb.balancer.model.Rule;
import io.aplomb.balancer.model.TcpAction;
import io.aplomb.base.Check;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles expressions, conditions and log formats, and remembers the names they use. */
final class Expressions {

    private final Diagnostics diagnostics;
    private final SampleParser samples;
    private final AclParser acls;
    private final LogFormatParser formats;
    private final List<Use> uses = new ArrayList<>();
    private final List<TableUse> ownTables = new ArrayList<>();

    Expressions(SampleResources resources, Diagnostics diagnostics) {
        this.diagnostics = diagnostics;
        this.samples = new SampleParser(resources);
        this.acls = new AclParser(samples);
        this.formats = new LogFormatParser(samples);
    }

    /** A name that an expression or rule uses, for looking it up when all sections are read. */
    record Use(Reference reference, Word at) {}

    /** A rule that uses the table of its own section. */
    record TableUse(ProxyDraft proxy, Word at) {}

    /** The patterns and maps of all expressions read so far. */
    PatternSets patterns() {
        return samples.patterns();
    }

    List<Use> uses() {
        return List.copyOf(uses);
    }

    List<TableUse> ownTables() {
        return List.copyOf(ownTables);
    }

    void usesTable(Word name) {
        uses.add(new Use(new Reference(ArgumentType.TABLE, name.text()), name));
    }

    void usesOwnTable(ProxyDraft proxy, Word at) {
        ownTables.add(new TableUse(proxy, at));
    }

    /** The next word, and converters after blanks, as an expression that can be evaluated there. */
    SampleExpression expression(Line line, UsePoint point) throws Refusal {
        Word word = line.take("a sample expression");
        StringBuilder text = new StringBuilder(word.text());
        while (SampleParser.beginsWithConverter(line.peek())) {
            text.append(',').append(line.text("a converter"));
        }
        return expression(word, text.toString(), point);
    }

    /** The expression that a word stands for. */
    SampleExpression expression(Word word, String text, UsePoint point) throws Refusal {
        SampleExpression expression = samples.read(text, word.position(), diagnostics);
        if (expression == null) {
            throw new Refusal();
        }
        note(expression, word, point);
        return expression;
    }

    /** {@code acl NAME CRITERION ...}: manual 7.1. */
    void declare(Line line, ProxyDraft proxy) throws Refusal {
        declare(line, proxy.acls);
    }

    void declare(Line line, AclTable table) throws Refusal {
        Word name = line.take("a name");
        if (!AclParser.isName(name.text())) {
            throw line.error(
                    name,
                    "'%s' cannot be the name of an ACL".formatted(name.text()),
                    "use letters, digits, '-', '_', '.' and ':'");
        }
        if (Set.of("or", "if", "unless").contains(name.text().toLowerCase(Locale.ROOT))) {
            throw line.error(name, "'%s' has a meaning in conditions".formatted(name.text()));
        }
        if (line.remaining().stream().anyMatch(word -> Placeholders.isPlaceholder(word.text()))) {
            table.declareBroken(name.text());
            throw new Refusal(); // said already, with all other placeholders
        }
        // As in HAProxy, an empty word is the end: an unset variable must not become a pattern.
        List<Word> words = line.rest().stream().takeWhile(word -> !word.text().isEmpty()).toList();
        Criterion criterion = acls.parse(plain(words), name.position(), diagnostics);
        if (criterion == null) {
            table.declareBroken(name.text());
            throw new Refusal();
        }
        criterion.expression().references().forEach(found -> uses.add(new Use(found, name)));
        table.declare(name.text(), criterion);
    }

    /** The rest of the line: nothing, or {@code if} or {@code unless} with a condition. */
    @Nullable Condition optionalCondition(Line line, ProxyDraft proxy, UsePoint point)
            throws Refusal {
        return optionalCondition(line, proxy.acls, point);
    }

    @Nullable Condition optionalCondition(Line line, AclTable table, UsePoint point)
            throws Refusal {
        if (!line.hasNext()) {
            return null;
        }
        if (!ConditionParser.isStart(line.peek())) {
            Word word = line.take("'if' or 'unless'");
            throw line.error(
                    word,
                    "unexpected '%s'".formatted(word.text()),
                    "expected 'if', 'unless' or the end of the line");
        }
        Word start = line.take("'if' or 'unless'");
        line.unread();
        Condition condition =
                new ConditionParser(acls, table).parse(plain(line.rest()), diagnostics);
        if (condition == null) {
            throw new Refusal();
        }
        condition.expressions().forEach(expression -> note(expression, start, point));
        return condition;
    }

    /** {@code harden.reject-privileged-ports.tcp}: the rule it stands for. */
    Rule<TcpAction> ofPrivilegedPorts(ProxyDraft proxy) {
        SourcePosition at = proxy.section.position();
        List<io.aplomb.balancer.expr.Word> words =
                Stream.of("if", "{", "src_port", "lt", "1024", "}")
                        .map(text -> new io.aplomb.balancer.expr.Word(text, at))
                        .toList();
        Condition condition = new ConditionParser(acls, proxy.acls).parse(words, diagnostics);
        return new Rule<>(new TcpAction.Reject(), condition, at);
    }

    /** A word as a format for messages: headers, paths, bodies, names. */
    LogFormat format(Line line, Word word, UsePoint point) throws Refusal {
        return format(line, word, word.text(), point);
    }

    /** As the other one, of a text that a word only names. */
    LogFormat format(Line line, Word word, String text, UsePoint point) throws Refusal {
        return parsed(word, text, LogUse.MESSAGE, point);
    }

    /** The next word as a format whose samples stay as they are. */
    LogFormat data(Line line, UsePoint point) throws Refusal {
        Word word = line.take("a log format");
        return parsed(word, word.text(), LogUse.DATA, point);
    }

    private LogFormat parsed(Word word, String text, LogUse use, UsePoint point) throws Refusal {
        LogFormat format = formats.parse(text, use, word.position(), diagnostics);
        if (format == null) {
            throw new Refusal();
        }
        format.expressions().forEach(expression -> note(expression, word, point));
        return format;
    }

    /** A format of our own, which has no mistakes. */
    LogFormat builtIn(String text, Word at) {
        return Check.present(formats.parse(text, LogUse.MESSAGE, at.position(), diagnostics), text);
    }

    /** A word as the format of a log line; what is wrong with it is reported. */
    LogFormat logFormat(Word word) {
        return reported(word, LogUse.LOG, UsePoint.LOG_LINE);
    }

    /** The same for {@code unique-id-format}. */
    LogFormat uniqueId(Word word) {
        return reported(word, LogUse.IDENTIFIER, UsePoint.REQUEST);
    }

    private LogFormat reported(Word word, LogUse use, UsePoint point) {
        LogFormat format = formats.parse(word.text(), use, word.position(), diagnostics);
        if (format == null) {
            return literal("");
        }
        format.expressions().forEach(expression -> note(expression, word, point));
        return format;
    }

    /** The line a section writes. */
    LogFormat logLine(LogDraft log) {
        Word custom = log.customFormat;
        return switch (log.style) {
            case CONNECT -> LogFormats.CONNECT;
            case TCP -> LogFormats.TCP;
            case HTTP -> LogFormats.HTTP;
            case HTTP_CLF -> LogFormats.CLF;
            case HTTPS -> LogFormats.HTTPS;
            case CUSTOM -> custom == null ? LogFormats.CONNECT : logFormat(custom);
        };
    }

    /** A format without any variable. */
    static LogFormat literal(String text) {
        return new LiteralFormat(text);
    }

    /** The next word as a regular expression. */
    Pattern pattern(Line line, boolean ignoreCase) throws Refusal {
        return pattern(line, line.take("a regular expression"), ignoreCase);
    }

    static Pattern pattern(Line line, Word word, boolean ignoreCase) throws Refusal {
        try {
            return Regexes.compile(word.text(), ignoreCase);
        } catch (PatternSyntaxException wrong) {
            throw line.error(
                    word,
                    "'%s' is not a regular expression: %s"
                            .formatted(word.text(), wrong.getDescription()));
        }
    }

    private void note(SampleExpression expression, Word at, UsePoint point) {
        expression.references().forEach(reference -> uses.add(new Use(reference, at)));
        Requirement missing = expression.missingAt(point);
        if (missing == Requirement.REQUEST_HEAD && point == UsePoint.RESPONSE) {
            diagnostics.warning(
                    at.position(),
                    at.width(),
                    "'%s' reads the request in a rule for responses: it works here, but never matches in HAProxy"
                            .formatted(expression.source()),
                    "keep the value with: http-request set-var(txn.NAME)");
        } else if (missing != null) {
            diagnostics.warning(
                    at.position(),
                    at.width(),
                    "'%s' needs the %s, not known at this point: it never matches"
                            .formatted(expression.source(), missing.label()));
        }
    }

    private static List<io.aplomb.balancer.expr.Word> plain(List<Word> words) {
        return words.stream()
                .map(word -> new io.aplomb.balancer.expr.Word(word.text(), word.position()))
                .toList();
    }
}
