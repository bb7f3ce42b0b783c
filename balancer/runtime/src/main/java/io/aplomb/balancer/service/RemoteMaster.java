package io.aplomb.balancer.service;

import static io.aplomb.host.rpc.Operation.EMPTY;

import io.aplomb.balancer.admin.MasterControl;
import io.aplomb.balancer.expr.acl.Outcome;
import io.aplomb.base.config.Status;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.rpc.RpcClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The master of a stand-alone data plane, as the master socket in that process sees it. These calls
 * are the only requests that a data plane can make, and none of them has an argument.
 */
final class RemoteMaster implements MasterControl {
    private static final Operation<Empty, Status> STATUS =
            new Operation<>("master-status", Empty.class, Status.class);
    private static final Operation<Empty, Children> PROGRAMS =
            new Operation<>("master-programs", Empty.class, Children.class);
    private static final Operation<Empty, Outcome> RELOAD =
            new Operation<>("master-reload", Empty.class, Outcome.class);
    private static final Operation<Empty, Outcome> LAST =
            new Operation<>("master-last", Empty.class, Outcome.class);

    private final RpcClient master;
    private final long processId;
    private final BooleanSupplier reloadFailed;

    private record Children(List<Child> programs) {}

    RemoteMaster(RpcClient master, long processId, BooleanSupplier reloadFailed) {
        this.master = master;
        this.processId = processId;
        this.reloadFailed = reloadFailed;
    }

    /** Returns the master's side. */
    static Operations operations(Supplier<MasterControl> control) {
        return new Operations()
                .on(STATUS, _ -> control.get().status())
                .on(PROGRAMS, _ -> new Children(control.get().programs()))
                .on(RELOAD, _ -> control.get().reload())
                .on(LAST, _ -> control.get().last());
    }

    @Override
    public long processId() {
        return processId;
    }

    @Override
    public boolean reloadFailed() {
        return reloadFailed.getAsBoolean();
    }

    @Override
    public Status status() {
        return call(STATUS);
    }

    @Override
    public List<Child> programs() {
        return call(PROGRAMS).programs();
    }

    @Override
    public Outcome reload() {
        return call(RELOAD);
    }

    @Override
    public Outcome last() {
        return call(LAST);
    }

    private <R> R call(Operation<Empty, R> operation) {
        try {
            return master.call(operation, EMPTY);
        } catch (IOException gone) {
            throw new UncheckedIOException(gone);
        }
    }
}
