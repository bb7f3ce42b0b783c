package io.aplomb.balancer.service;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.balancer.service.privsep.PrivilegedClient;
import io.aplomb.balancer.tls.PrivilegedFileRefresh;
import io.aplomb.balancer.transport.InheritedSockets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The root access that remains for reloads after privileges are dropped: a {@link
 * PrivilegedClient}, or none.
 */
final class RootAccess {

    private volatile CompletableFuture<Void> starting = CompletableFuture.completedFuture(null);
    private volatile @Nullable PrivilegedClient client;

    /**
     * Why the privileged process could not be started. Reported when a reload needs it, not at
     * every startup.
     */
    private volatile @Nullable String startFailure;

    /** A reload that obtains the sockets of new bind lines from the given function. */
    interface Attempt {
        Reload run(Function<List<Bind>, InheritedSockets> binder);
    }

    /**
     * Starts the privileged process for a proxy that will switch to the given user. Runs in the
     * background, so that startup does not wait for system calls to be linked.
     */
    void keep(int user, int threads, Setup setup) {
        int loops = threads > 0 ? threads : Runtime.getRuntime().availableProcessors();
        starting =
                CompletableFuture.runAsync(
                        () -> start(user, loops, setup),
                        Thread.ofPlatform().daemon().name("privileged-start")::start);
    }

    /** Waits until the privileged process has started. Must be called before dropping root. */
    void awaitStarted() {
        starting.join();
    }

    private void start(int user, int loops, Setup setup) {
        try {
            PrivilegedClient started = PrivilegedMain.start(user, loops, setup);
            PrivilegedFileRefresh.useSource(started);
            client = started;
        } catch (IOException refused) {
            String why = "no privileged process is available for reloads: " + refused.getMessage();
            PrivilegedFileRefresh.useSource(
                    () -> {
                        throw new IOException(why, refused);
                    });
            startFailure = why;
        }
    }

    /** Runs the reload and adds warnings about privileged operations that failed. */
    Reload reload(Attempt attempt) {
        PrivilegedFileRefresh renewal = new PrivilegedFileRefresh();
        List<String> unbound = new ArrayList<>();
        Reload result = renewal.call(() -> attempt.run(binds -> sockets(binds, unbound::add)));
        List<String> warnings = new ArrayList<>(renewal.warnings());
        if (result.applied()) {
            renewal.discardUnused();
        } else {
            // Report these only on failure; after a success, the unprivileged user was able to
            // bind them.
            warnings.addAll(unbound);
        }
        List<Notice> notices = new ArrayList<>(result.notices());
        warnings.stream().distinct().forEach(why -> notices.add(new Notice(Severity.WARNING, why)));
        return new Reload(result.applied(), notices);
    }

    private InheritedSockets sockets(List<Bind> binds, Consumer<String> warnings) {
        PrivilegedClient present = client;
        if (present != null) {
            return present.sockets(binds, warnings);
        }
        if (startFailure != null && !binds.isEmpty()) {
            warnings.accept(startFailure);
        }
        return InheritedSockets.none();
    }
}
