package io.aplomb.balancer.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One pass of file reads by a process that has dropped root, during a reload or a poll for changes.
 * At the first file for which {@link StartupFiles} has no copy known to be current, it asks the
 * privileged process, once, for all files of the configuration. Not thread-safe.
 */
public final class PrivilegedFileRefresh {

    static final ScopedValue<PrivilegedFileRefresh> CURRENT = ScopedValue.newInstance();

    /** Static, because privileges apply to the whole process. */
    private static volatile @Nullable Source source;

    private final Set<String> warnings = new LinkedHashSet<>();
    private @Nullable Map<Path, PrivilegedFileSet.Entry> received;

    /** The privileged process that supplies the files. */
    public interface Source {
        /**
         * Requests the files and blocks until they arrive.
         *
         * @throws IOException with a complete sentence for the operator
         */
        PrivilegedFileSet files() throws IOException;
    }

    /** Sets the privileged source for all later reads. */
    public static void useSource(Source root) {
        source = root;
    }

    /** Runs the reads on this thread, which may block on the privileged process. */
    public <T> T call(Supplier<T> action) {
        return ScopedValue.where(CURRENT, this).call(action::get);
    }

    void run(Runnable action) {
        ScopedValue.where(CURRENT, this).run(action);
    }

    /** Returns the reasons why required files were not supplied. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Discards the copies that only the previous configuration needed. Called once the new one is
     * active.
     */
    public void discardUnused() {
        if (received != null && !received.isEmpty()) {
            StartupFiles.discardReceivedExcept(received.keySet());
        }
    }

    /** Refreshes the copy of a path from the privileged process, if possible. */
    void request(Path path) {
        Source root = source;
        if (root == null) {
            return;
        }
        if (received == null) {
            try {
                received = root.files().entries();
                received.forEach(StartupFiles::adopt);
            } catch (IOException failure) {
                received = Map.of();
                warnings.add(String.valueOf(failure.getMessage()));
            }
        }
        if (received.get(path) instanceof PrivilegedFileSet.Withheld(String reason)) {
            warnings.add("not read as root: " + reason);
        }
    }

    /** Returns whether the privileged process has just confirmed the path's state. */
    boolean isConfirmed(Path path) {
        PrivilegedFileSet.Entry entry = received == null ? null : received.get(path);
        return entry != null && !(entry instanceof PrivilegedFileSet.Withheld);
    }

    boolean isKnownMissing(Path path) {
        return received != null && received.get(path) instanceof PrivilegedFileSet.Missing;
    }
}
