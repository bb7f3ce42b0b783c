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
 * One reading of files by a process that has given root up: a reload, or a look of the watch. At
 * the first file of which {@link StartupFiles} has no copy that is known to be good, root is asked,
 * once, for all that the configuration names. For one thread.
 */
public final class Renewal {

    static final ScopedValue<Renewal> CURRENT = ScopedValue.newInstance();

    /** Static, as privileges are those of the whole process. */
    private static volatile @Nullable Source source;

    private final Set<String> remarks = new LinkedHashSet<>();
    private @Nullable Map<Path, Handout.Entry> handed;

    /** Who has stayed root. */
    public interface Source {
        /**
         * Waits for it.
         *
         * @throws IOException with a whole sentence for the administrator
         */
        Handout files() throws IOException;
    }

    /** From now on there is somebody to ask. */
    public static void from(Source root) {
        source = root;
    }

    /** Reads on this thread, which may have to wait for root. */
    public <T> T call(Supplier<T> reading) {
        return ScopedValue.where(CURRENT, this).call(reading::get);
    }

    void run(Runnable reading) {
        ScopedValue.where(CURRENT, this).run(reading);
    }

    /** Why files that were needed have not come. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** What was read is in force: copies that only the former configuration needed can go. */
    public void settle() {
        if (handed != null && !handed.isEmpty()) {
            StartupFiles.forgetHandedExcept(handed.keySet());
        }
    }

    /** Has the copy of a path brought up to date, if that can be. */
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

    /** Whether root has just seen what is there. */
    boolean vouchesFor(Path path) {
        Handout.Entry entry = handed == null ? null : handed.get(path);
        return entry != null && !(entry instanceof Handout.Withheld);
    }

    boolean knowsMissing(Path path) {
        return handed != null && handed.get(path) instanceof Handout.Missing;
    }
}
