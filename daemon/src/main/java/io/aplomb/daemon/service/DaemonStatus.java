package io.aplomb.daemon.service;

import io.aplomb.host.time.InternalErrors;
import java.util.List;

/**
 * Immutable status of one machine's daemon.
 *
 * @param components those that are configured
 * @param internalErrors the last unexpected exception of each of its loops and threads
 */
public record DaemonStatus(
        List<ComponentStatus> components, List<InternalErrors.Entry> internalErrors) {}
