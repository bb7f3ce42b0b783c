package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import java.io.PrintStream;
import java.util.List;

/**
 * Prints the messages of {@code aplomb proxy} in HAProxy's format, {@code [ALERT] (1234) : config :
 * text}, on standard error.
 *
 * <p>As in HAProxy, the first warning or alert is preceded by a notice that identifies the program.
 */
final class ProxyTerminal {
    private final PrintStream out;
    private final PrintStream err;
    private final String version;
    private boolean quiet;
    private boolean advising;
    private boolean versionPrinted;

    ProxyTerminal(PrintStream out, PrintStream err, String version) {
        this.out = out;
        this.err = err;
        this.version = version;
    }

    /** Enables or disables quiet mode, in which only alerts are printed. */
    void quiet(boolean enabled) {
        this.quiet = enabled;
    }

    /** Enables or disables the printing of advice. */
    void advise(boolean enabled) {
        this.advising = enabled;
    }

    /** Prints a line on standard output; in quiet mode only if {@code always} is set. */
    void println(String line, boolean always) {
        if (always || !quiet) {
            out.println(line);
            out.flush();
        }
    }

    void notices(List<Notice> notices) {
        for (Notice notice : notices) {
            print(notice.severity(), context(notice));
        }
    }

    private static String context(Notice notice) {
        return (notice.severity() == Severity.NOTICE ? "" : "config : ") + notice.text();
    }

    /** Formats a notice as {@link #notices} prints it, without the final line terminator. */
    static String format(Notice notice) {
        return format(notice.severity(), context(notice));
    }

    void alert(String text) {
        print(Severity.ALERT, text);
    }

    /** Prints a line on standard error unchanged. */
    void raw(String line) {
        err.println(line);
        err.flush();
    }

    private void print(Severity severity, String text) {
        if ((quiet && severity != Severity.ALERT) || (!advising && severity == Severity.DIAG)) {
            return;
        }
        if (!versionPrinted && severity != Severity.NOTICE) {
            versionPrinted = true;
            line(Severity.NOTICE, "aplomb version is " + version);
        }
        line(severity, text);
    }

    private void line(Severity severity, String text) {
        raw(format(severity, text));
    }

    /** Formats a message as HAProxy does, without the final line terminator. */
    private static String format(Severity severity, String text) {
        String tag = "[" + severity + "]";
        // HAProxy prefixes continuation lines with a vertical bar.
        String body = text.stripTrailing().replace("\n", "\n   | ");
        return "%-10s (%d) : %s".formatted(tag, ProcessHandle.current().pid(), body);
    }
}
