package io.aplomb.balancer.service;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.service.cli.ProxyProgram.Notice;
import io.aplomb.balancer.service.cli.ProxyProgram.Reload;
import io.aplomb.balancer.service.cli.ProxyProgram.Setup;
import io.aplomb.balancer.service.cli.ProxyProgram.Severity;
import io.aplomb.balancer.service.privsep.Porter;
import io.aplomb.balancer.tls.Renewal;
import io.aplomb.balancer.transport.InheritedSockets;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What reloads still have of root once it is given up: a {@link Porter}, or nothing. */
final class RootAccess {

    private volatile CompletableFuture<Void> starting = CompletableFuture.completedFuture(null);
    private volatile @Nullable Porter porter;

    /** Why there is none where there should be one. Told when it is missed, not at each start. */
    private volatile @Nullable String lack;

    /** A reload that has the sockets of new lines from a binder. */
    interface Attempt {
        Reload with(Function<List<Bind>, InheritedSockets> binder);
    }

    /**
     * For a process that is going to be that user. Beside the start, which need not wait for the
     * linking of system calls.
     */
    void keep(int user, int threads, Setup setup) {
        int loops = threads > 0 ? threads : Runtime.getRuntime().availableProcessors();
        starting =
                CompletableFuture.runAsync(
                        () -> start(user, loops, setup),
                        Thread.ofPlatform().daemon().name("porter")::start);
    }

    /** Before root is given up. */
    void awaitPorter() {
        starting.join();
    }

    private void start(int user, int loops, Setup setup) {
        try {
            Porter started = PorterMain.start(user, loops, setup);
            Renewal.from(started);
            porter = started;
        } catch (IOException refused) {
            String why = "no porter has stayed root for reloads: " + refused.getMessage();
            Renewal.from(
                    () -> {
                        throw new IOException(why, refused);
                    });
            lack = why;
        }
    }

    /** Makes the attempt, and adds to its notices what root has not done. */
    Reload reload(Attempt attempt) {
        Renewal renewal = new Renewal();
        List<String> unbound = new ArrayList<>();
        Reload result = renewal.call(() -> attempt.with(binds -> sockets(binds, unbound::add)));
        List<String> remarks = new ArrayList<>(renewal.remarks());
        if (result.applied()) {
            renewal.settle();
        } else {
            // Else the user could bind them after all.
            remarks.addAll(unbound);
        }
        List<Notice> notices = new ArrayList<>(result.notices());
        remarks.stream().distinct().forEach(why -> notices.add(new Notice(Severity.WARNING, why)));
        return new Reload(result.applied(), notices);
    }

    private InheritedSockets sockets(List<Bind> binds, Consumer<String> remarks) {
        Porter present = porter;
        if (present != null) {
            return present.sockets(binds, remarks);
        }
        if (lack != null && !binds.isEmpty()) {
            remarks.accept(lack);
        }
        return InheritedSockets.none();
    }
}
