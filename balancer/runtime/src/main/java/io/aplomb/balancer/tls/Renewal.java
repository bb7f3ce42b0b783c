package io.aplomb.balancer.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One pass of file reads by a process that has dropped root, during a reload or a poll for changes. At the first file for which {@link StartupFiles} has no copy known to be current, it asks the privileged process, once, for all files of the configuration. Not thread-safe. */
public final class Renewal {

    static final ScopedValue<Renewal> CURRENT = ScopedValue.newInstance();

    /** Static, because privileges apply to the whole process. */
    private static volatile @Nullable Source source;

    private final Set<String> remarks = new LinkedHashSet<>();
    private @Nullable Map<Path, Handout.Entry> handed;

    /** The privileged process that supplies the files. */
    public interface Source {
        /** Requests the files and blocks until they arrive. @throws IOException with a complete sentence for the operator */
        Handout files() throws IOException;
    }

    /** Sets the privileged source for all later reads. */
    public static void from(Source root) {
        source = root;
    }

    /** Runs the reads on this thread, which may block on the privileged process. */
    public <T> T call(Supplier<T> reading) {
        return ScopedValue.where(CURRENT, this).call(reading::get);
    }

    void run(Runnable reading) {
        ScopedValue.where(CURRENT, this).run(reading);
    }

    /** Returns the reasons why required files were not supplied. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** Discards the copies that only the previous configuration needed. Called once the new one is active. */
    public void settle() {
        if (handed != null && !handed.isEmpty()) {
            StartupFiles.forgetHandedExcept(handed.keySet());
        }
    }

    /** Refreshes the copy of a path from the privileged process, if possible. */
    void ask(Path path) {
        Source root = source;
        if (root == null) {
            return;
        }
        if (handed == null) {
            try {
                handed = root.files().entries();
                handed.forEach(StartupFiles::adopt);
            } catch (IOException failure) {
                handed = Map.of();
                remarks.add(String.valueOf(failure.getMessage()));
            }
        }
        if (handed.get(path) instanceof Handout.Withheld(String reason)) {
            remarks.add("not read as root: " + reason);
        }
    }

    /** Returns whether the privileged process has just confirmed the path's state. */
    boolean vouchesFor(Path path) {
        Handout.Entry entry = handed == null ? null : handed.get(path);
        return entry != null && !(entry instanceof Handout.Withheld);
    }

    boolean knowsMissing(Path path) {
        return handed != null && handed.get(path) instanceof Handout.Missing;
    }
}
