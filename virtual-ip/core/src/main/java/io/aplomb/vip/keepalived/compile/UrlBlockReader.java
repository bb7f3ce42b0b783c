package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Diagnostics;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.vip.keepalived.compile.CheckerDraft.PageDraft;
import io.aplomb.vip.keepalived.compile.CheckerDraft.RegexDraft;
import io.aplomb.vip.keepalived.keyword.Scope;
import io.aplomb.vip.keepalived.syntax.Term;
import io.aplomb.vip.model.Checker;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Parser for the {@code url} blocks of {@code HTTP_GET} and {@code SSL_GET}. */
final class UrlBlockReader {

    private static final Pattern DIGEST = Pattern.compile("[0-9a-fA-F]{32}");
    private static final Pattern STATUS = Pattern.compile("([1-9][0-9]{2})(?:-([1-9][0-9]{2}))?");
    private static final List<Checker.StatusRange> SUCCESS =
            List.of(new Checker.StatusRange(200, 299));

    /** PCRE2 options with their Java equivalents, or 0 where Java needs no flag. */
    private static final Map<String, Integer> REGEX_OPTIONS =
            Map.ofEntries(
                    Map.entry("caseless", Pattern.CASE_INSENSITIVE),
                    Map.entry("dotall", Pattern.DOTALL),
                    Map.entry("multiline", Pattern.MULTILINE),
                    Map.entry("extended", Pattern.COMMENTS),
                    Map.entry("utf", Pattern.UNICODE_CASE),
                    Map.entry("ucp", Pattern.UNICODE_CHARACTER_CLASS),
                    Map.entry("no_auto_possess", 0),
                    Map.entry("no_start_optimize", 0),
                    Map.entry("no_dotstar_anchor", 0),
                    Map.entry("never_backslash_c", 0),
                    Map.entry("never_ucp", 0),
                    Map.entry("never_utf", 0));

    private final BlockReader blocks;
    private final Registry<PageDraft> registry = new Registry<>(Scope.URL);

    UrlBlockReader(BlockReader blocks) {
        this.blocks = blocks;
        registry.on("path", (line, page) -> page.path = line.take("a path").text());
        registry.on("virtualhost", (line, page) -> page.virtualHost = line.take("a name").text());
        registry.on("digest", UrlBlockReader::digest);
        registry.on("status_code", UrlBlockReader::statuses);
        registry.on(
                "regex",
                (line, page) -> {
                    Term term = line.takeTerm("a regular expression");
                    page.regex = new RegexDraft(term.decoded(), term.word());
                });
        registry.on("regex_no_match", (_, page) -> page.mustNotMatch = true);
        registry.on("regex_options", UrlBlockReader::options);
        registry.on(
                "regex_min_offset",
                (line, page) -> page.fromOffset = line.integer("bytes", 0, Integer.MAX_VALUE));
        registry.on(
                "regex_max_offset",
                (line, page) -> page.toOffset = line.integer("bytes", 0, Integer.MAX_VALUE));
    }

    Registry<PageDraft> registry() {
        return registry;
    }

    PageDraft read(Line line) throws InvalidLineException {
        PageDraft page = new PageDraft();
        blocks.read(line, registry, page);
        if (page.path == null) {
            throw line.error(line.keyword(), "the url has no path", "write path /");
        }
        return page;
    }

    private static void digest(Line line, PageDraft page) throws InvalidLineException {
        ConfigToken word = line.take("a digest");
        if (!DIGEST.matcher(word.text()).matches()) {
            throw line.error(word, "an MD5 digest has 32 hexadecimal digits");
        }
        page.digest = word.text().toLowerCase(Locale.ROOT);
    }

    private static void statuses(Line line, PageDraft page) throws InvalidLineException {
        do {
            ConfigToken word = line.take("a status code");
            var matcher = STATUS.matcher(word.text());
            if (!matcher.matches()) {
                throw line.error(
                        word,
                        "'%s' is not a status code".formatted(word.text()),
                        "write codes or ranges of them: 200-299 404");
            }
            int first = Integer.parseInt(matcher.group(1));
            @Nullable String end = matcher.group(2);
            int last = end == null ? first : Integer.parseInt(end);
            if (last < first) {
                throw line.error(word, "the range of status codes is empty");
            }
            page.statuses.add(new Checker.StatusRange(first, last));
        } while (line.hasNext());
    }

    private static void options(Line line, PageDraft page) throws InvalidLineException {
        do {
            ConfigToken word = line.take("an option");
            Integer flag = REGEX_OPTIONS.get(word.text());
            if (flag == null) {
                throw line.unknown(word, "option of regular expressions", REGEX_OPTIONS.keySet());
            }
            page.regexFlags |= flag;
        } while (line.hasNext());
    }

    /** Builds the page. Reports an error and returns null if its regular expression is invalid. */
    static Checker.@Nullable Page build(
            PageDraft page, @Nullable String virtualHost, Diagnostics diagnostics) {
        Pattern pattern = null;
        RegexDraft regex = page.regex;
        if (regex != null) {
            try {
                pattern = Pattern.compile(regex.text(), page.regexFlags);
            } catch (PatternSyntaxException invalid) {
                diagnostics.error(
                        regex.word().position(),
                        regex.word().width(),
                        "not a regular expression: " + invalid.getDescription(),
                        "a backslash is written twice: \"\\\\d\" means \\d");
                return null;
            }
        }
        return new Checker.Page(
                page.path == null ? "/" : page.path,
                page.virtualHost == null ? virtualHost : page.virtualHost,
                page.digest,
                page.statuses.isEmpty() && page.digest == null ? SUCCESS : page.statuses,
                pattern,
                page.mustNotMatch,
                page.fromOffset,
                page.toOffset);
    }
}
