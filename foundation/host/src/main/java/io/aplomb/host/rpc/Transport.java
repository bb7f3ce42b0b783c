package io.aplomb.host.rpc;

import io.aplomb.host.rpc.Operation.Empty;
import java.io.IOException;

/**
 * The authenticated channel to the {@link Operations} of the machines of a cluster, including this
 * one. Thread-safe; its calls block.
 *
 * <p>A call fails with a {@link CallFailedException}: that of the handler, or one with the code
 * {@code UNAVAILABLE} if the machine does not answer.
 */
@FunctionalInterface
public interface Transport {
    /** Delivers an encoded request, and returns the response as JSON. */
    String send(String machine, Call call) throws IOException;

    /** Calls an operation on a machine, and returns the response. */
    default <Q, R> R call(String machine, Operation<Q, R> operation, Q request) throws IOException {
        return Json.read(send(machine, Call.of(operation, request)), operation.response());
    }

    /** Calls an operation that has no response. */
    default <Q> void run(String machine, Operation<Q, Empty> operation, Q request)
            throws IOException {
        call(machine, operation, request);
    }

    /** Returns a transport that puts the machine's name before the message of each failure. */
    default Transport namingMachine() {
        return (machine, call) -> {
            try {
                return send(machine, call);
            } catch (IOException failed) {
                throw new CallFailedException(
                        CallFailedException.Code.of(failed),
                        machine + ": " + failed.getMessage(),
                        failed);
            }
        };
    }
}
