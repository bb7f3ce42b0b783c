package io.aplomb.lab.progres;

import java.io.PrintStream;
import java.util.Locale;

/** The demo's terminal output: headings, timestamped events and notes. Thread-safe. */
public final class DemoOutput {

    private final PrintStream out;
    private final long startNs;

    /**
     * @param startNs the {@link System#nanoTime} from which timestamps are counted
     */
    public DemoOutput(PrintStream out, long startNs) {
        this.out = out;
        this.startNs = startNs;
    }

    /** Prints a section heading. */
    public synchronized void heading(String text) {
        out.println();
        out.println("== " + text);
    }

    /** Prints a line with the seconds since the start. */
    public synchronized void event(String text) {
        out.printf(Locale.ROOT, "%8.3f s  %s%n", secondsSinceStart(), text);
        out.flush();
    }

    /** Prints a line without a timestamp. */
    public synchronized void note(String text) {
        out.println("            " + text);
        out.flush();
    }

    private double secondsSinceStart() {
        return (System.nanoTime() - startNs) / 1e9;
    }
}
