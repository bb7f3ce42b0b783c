package io.aplomb.platform.node;

import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.usage.LoggedRequest;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A request for the newest lines of an application on one machine.
 *
 * @param source the beginning of the names of the sources; empty for all but the access log
 * @param afterUs only later lines are wanted
 * @param lines their greatest number
 */
public record LogQuery(String application, String source, long afterUs, int lines, Filter filter) {
    /** The source that has the balancers' requests. */
    public static final String ACCESS = "access";

    /** The source of a line about the search itself. */
    static final String NOTE = "aplomb";

    /** The limit of {@link #lines}. */
    public static final int MAX_LINES = 10_000;

    /** The size of a response. The daemon's heap holds several copies of it. */
    static final int MAX_BYTES = 1 << 20;

    /**
     * The further conditions of a line.
     *
     * @param untilUs no later line is wanted
     * @param text a part of the line, in any case
     * @param status the first digits of the status of a request
     * @param minMs the least duration of a request
     * @param checkPath the path of the health check, whose successes are left out; or empty
     */
    public record Filter(long untilUs, String text, String status, long minMs, String checkPath) {
        /** The filter that accepts every line. */
        public static final Filter NONE = new Filter(Long.MAX_VALUE, "", "", 0, "");

        /** Returns the path to leave out. Visitors request the top page too, so that stays. */
        public static String checkPath(List<Instance> instances) {
            return instances.stream()
                    .filter(each -> !each.isFileServer())
                    .map(each -> Instance.target(each.health()))
                    .filter(path -> path.length() > 1)
                    .findFirst()
                    .orElse("");
        }

        /** Returns the test of a line's text. */
        Predicate<String> compile() {
            Predicate<String> test = _ -> true;
            if (!text.isEmpty()) {
                int flags = Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
                test = test.and(Pattern.compile(text, flags).asPredicate());
            }
            if (!status.isEmpty() || minMs > 0) {
                test = test.and(line -> LoggedRequest.parse(line).filter(this::has).isPresent());
            }
            if (!checkPath.isEmpty()) {
                String success = "GET " + Pattern.quote(checkPath) + "(?: HTTP/1\\.1)?\"? 200\\b";
                Predicate<String> isCheck = Pattern.compile(success).asPredicate();
                test =
                        test.and(line ->
                                !line.contains(checkPath)
                                        || !isCheck.test(LogLine.printable(line)));
            }
            return test;
        }

        private boolean has(LoggedRequest request) {
            return Integer.toString(request.status()).startsWith(status)
                    && request.durationMs() >= minMs;
        }
    }

    /** A command of the previous release sends no filter. */
    public LogQuery {
        filter = Objects.requireNonNullElse(filter, Filter.NONE);
    }

    /** Asks for lines without a filter. */
    public LogQuery(String application, String source, long afterUs, int lines) {
        this(application, source, afterUs, lines, Filter.NONE);
    }

    /** Applies the filter to a response, which a daemon of the previous release has not done. */
    public List<LogLine> filtered(List<LogLine> response) {
        Predicate<String> wanted = filter.compile();
        return response.stream()
                .filter(it ->
                        it.source().equals(NOTE)
                                || (it.timeUs() <= filter.untilUs && wanted.test(it.text())))
                .toList();
    }

    /** Returns the query for the lines after a time too. */
    public LogQuery after(long timeUs) {
        return new LogQuery(application, source, Math.max(afterUs, timeUs), lines, filter);
    }
}
