package io.aplomb.daemon.service;

import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.time.InternalErrors;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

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

    /**
     * Returns a description of each component that has failed, and of each internal error. They
     * omit the details, which can quote a file that a viewer of the console may not read.
     */
    public List<String> problems() {
        return Stream.concat(
                        components.stream()
                                .filter(component -> !component.detail().isEmpty())
                                .map(DaemonStatus::problem),
                        internalErrors.stream().map(DaemonStatus::problem))
                .toList();
    }

    private static String problem(ComponentStatus component) {
        String effect =
                component.state() == ComponentStatus.State.REFUSED
                        ? "keeps its previous configuration"
                        : "is not running";
        return component.name() + " " + effect;
    }

    private static String problem(InternalErrors.Entry error) {
        return "internal error in %s, %s at %s"
                .formatted(
                        error.thread(),
                        error.count() == 1 ? "once" : error.count() + " times, last",
                        Instant.ofEpochMilli(error.timeMs()).truncatedTo(ChronoUnit.SECONDS));
    }
}
