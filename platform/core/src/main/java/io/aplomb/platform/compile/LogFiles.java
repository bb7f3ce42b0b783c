package io.aplomb.platform.compile;

import io.aplomb.platform.model.Application;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The places of a platform's logs on each machine. */
public final class LogFiles {
    /**
     * The directory with the applications' output, in files named {@code APPLICATION.SOURCE.log}.
     */
    public static final String OUTPUT = "/srv/aplomb/logs";

    /** The directory with the history of the load. */
    public static final String HISTORY = "/srv/aplomb/history";

    /** The directory of the access log, which belongs to the balancer's account. */
    public static final String ACCESS_DIRECTORY = "/srv/aplomb/access-log";

    /** The circular file of the access log. */
    public static final String ACCESS = ACCESS_DIRECTORY + "/requests";

    /** The size of that file. The balancer also keeps these lines in memory. */
    public static final int ACCESS_BYTES = 4 << 20;

    private LogFiles() {}

    /** Returns the source that a file of an application's output has, or empty for another path. */
    public static Optional<String> source(String application, String path) {
        Matcher name =
                Pattern.compile(Pattern.quote(OUTPUT + "/" + application) + "\\.(.+)\\.log")
                        .matcher(path);
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }

    static String of(Application application, String source) {
        return of(application.name(), source);
    }

    static String of(String application, String source) {
        return "%s/%s.%s.log".formatted(OUTPUT, application, source);
    }
}
