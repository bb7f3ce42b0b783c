package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.model.NginxLog;
import io.aplomb.base.Check;
import io.aplomb.linux.AppendedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The open log files of a process, by path. It opens them itself, unless a supervisor has supplied
 * their descriptors. Thread-safe; only {@link #append} may be called on an event loop.
 */
public final class LogFiles {
    private final Map<NginxLog.Target, LogFile> open = new ConcurrentHashMap<>();
    private final Set<String> supplied = new HashSet<>();
    private final AtomicLong dropped = new AtomicLong();
    private Set<String> current = Set.of();

    /** Takes ownership of a descriptor, to which the lines for a path go from now on. */
    public synchronized void supply(String path, int descriptor) throws IOException {
        supplied.add(path);
        replace(path, descriptor);
    }

    /**
     * Opens the files, or reopens those that are open, as log rotation requires.
     *
     * @throws IOException for the first that cannot be opened; an open one then stays as it is
     */
    public synchronized void open(Set<String> paths) throws IOException {
        for (String path : paths) {
            if (!supplied.contains(path)) {
                replace(path, AppendedFiles.open(Path.of(path)));
            }
        }
    }

    /**
     * Closes the files that neither these paths nor those of the previous call name. Requests that
     * began before a reload may still write to the latter.
     */
    public synchronized void retain(Set<String> paths) {
        for (NginxLog.Target target : Set.copyOf(open.keySet())) {
            if (target instanceof NginxLog.Target.File(String path)
                    && !paths.contains(path)
                    && !current.contains(path)) {
                supplied.remove(path);
                Check.present(open.remove(target), path).close();
            }
        }
        current = Set.copyOf(paths);
    }

    /** Writes all waiting lines. Blocks for up to a second per file. */
    public void flush() {
        open.values().forEach(LogFile::flush);
    }

    /** Flushes and closes all files. */
    public synchronized void close() {
        open.values().forEach(LogFile::close);
        open.clear();
    }

    /** Returns the number of lines lost because a disk was too slow or full. */
    public long dropped() {
        return dropped.get();
    }

    /** See {@link LogFile#append}. */
    void append(NginxLog.Target target, String line, int bufferBytes, long flushMs) {
        LogFile file =
                target instanceof NginxLog.Target.Descriptor(int number)
                        ? open.computeIfAbsent(target, _ -> LogFile.start(number, dropped))
                        : open.get(target);
        if (file == null) {
            dropped.incrementAndGet();
        } else {
            file.append(ByteStrings.of(line + "\n"), bufferBytes, flushMs);
        }
    }

    private void replace(String path, int descriptor) throws IOException {
        NginxLog.Target target = new NginxLog.Target.File(path);
        LogFile file = open.get(target);
        if (file == null) {
            open.put(target, LogFile.start(descriptor, dropped));
        } else {
            file.switchTo(descriptor);
        }
    }
}
