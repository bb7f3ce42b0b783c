package io.aplomb.lab.demo;

import java.io.PrintStream;
import java.util.Locale;

/** The demo's terminal output: headings, timestamped events and notes. Thread-safe. */
final class DemoOutput {

    private final PrintStream out;
    private final long startNs;

    /**
     * @param startNs the {@link System#nanoTime} from which timestamps are counted
     */
    DemoOutput(PrintStream out, long startNs) {
        this.out = out;
        this.startNs = startNs;
    }

    /** Prints a section heading. */
    synchronized void heading(String text) {
        out.println();
        out.println("== " + text);
    }

    /** Prints a line with the seconds since the start. */
    synchronized void event(String text) {
        out.printf(Locale.ROOT, "%8.3f s  %s%n", secondsSinceStart(), text);
        out.flush();
    }

    /** Prints a line without a timestamp. */
    synchronized void note(String text) {
        out.println("            " + text);
        out.flush();
    }

    /** Prints text that needs the whole width of the terminal. */
    synchronized void table(String text) {
        out.println();
        out.print(text);
        out.flush();
    }

    /** Prints the last screen: a table, and some lines below it. */
    synchronized void result(String table, String... lines) {
        heading("Result");
        out.print(table);
        out.println(String.join("\n", lines));
        out.flush();
    }

    private double secondsSinceStart() {
        return (System.nanoTime() - startNs) / 1e9;
    }
}
