package io.aplomb.daemon.config;

import io.aplomb.api.platform.ActionOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The component of a file in the daemon's configuration directory. Unlike a process, it also exists
 * while it is not running, and a reload can start or stop it.
 *
 * @param name the name of the file
 * @param running returns the processes that use the file now
 */
record HostedComponent(
        String name, ConfigDirectory directory, Supplier<List<ReloadableProcess>> running)
        implements ReloadableProcess {
    /** A component that is not running validates its file when it starts. */
    @Override
    public ActionOutcome check(Path file, byte[] content) throws IOException {
        List<ReloadableProcess> processes = running.get();
        return processes.isEmpty()
                ? new ActionOutcome(true, "")
                : processes.getFirst().check(file, content);
    }

    @Override
    public ActionOutcome reload() {
        return directory.apply(name);
    }

    @Override
    public Set<String> problems() throws IOException {
        Set<String> problems = new TreeSet<>();
        for (ReloadableProcess process : running.get()) {
            problems.addAll(process.problems());
        }
        return problems;
    }
}
