package io.aplomb.platform.node;

import static io.aplomb.host.rpc.Operation.EMPTY;

import io.aplomb.base.Bytes;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.platform.maintenance.Maintenance;
import java.io.IOException;
import java.util.Optional;

/** The client of one machine's part of {@code aplomb maintain}. Each method blocks. */
public record MaintenanceClient(Transport transport, String machine) {
    /** The request of {@link #state}. */
    public static final Operation<Empty, Known> STATE =
            new Operation<>("maintenance.state", Empty.class, Known.class);

    /** The request of {@link #replace}. */
    public static final Operation<Update, Boolean> REPLACE =
            new Operation<>("maintenance.replace", Update.class, Boolean.class);

    /** The request of {@link #output}. */
    public static final Operation<Position, Bytes> OUTPUT =
            new Operation<>("maintenance.output", Position.class, Bytes.class);

    /** The latest maintenance, if there has been one. */
    public record Known(Optional<Maintenance> value) {}

    /** A change of the state. */
    public record Update(Optional<Maintenance> expected, Maintenance next) {}

    /** A position in the output of a maintenance's command. */
    public record Position(long startMs, long offset) {}

    /** Returns the cluster's latest maintenance. */
    public Optional<Maintenance> state() throws IOException {
        return transport.call(machine, STATE, EMPTY).value();
    }

    /** Commits a state, and returns false instead if the cluster does not have the expected one. */
    public boolean replace(Optional<Maintenance> expected, Maintenance next) throws IOException {
        return transport.call(machine, REPLACE, new Update(expected, next));
    }

    /** Returns the next part of the command's output on this machine, which is empty at its end. */
    public byte[] output(Maintenance maintenance, long offset) throws IOException {
        return transport
                .call(machine, OUTPUT, new Position(maintenance.startMs(), offset))
                .toArray();
    }
}
