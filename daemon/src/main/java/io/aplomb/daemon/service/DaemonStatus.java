package io.aplomb.daemon.service;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.time.InternalErrors;
import java.util.List;

/**
 * Immutable status of one machine's daemon.
 *
 * @param components those that are configured
 * @param internalErrors the last unexpected exception of each of its loops and threads
 */
public record DaemonStatus(
        List<ComponentStatus> components, List<InternalErrors.Entry> internalErrors) {
    /** The request for the status of a machine's daemon. */
    public static final Operation<Empty, DaemonStatus> REQUEST =
            new Operation<>("machine.daemon-status", Empty.class, DaemonStatus.class);
}
