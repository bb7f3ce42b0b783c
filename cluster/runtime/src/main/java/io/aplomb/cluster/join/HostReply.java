package io.aplomb.cluster.join;

import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.CallFailedException.Code;
import java.io.IOException;

/** Reply to an {@link HostRequest}. */
public sealed interface HostReply {

    /**
     * Status of a machine.
     *
     * @param host its name
     * @param version its Aplomb version
     * @param cluster the cluster that it is configured for, or empty for none
     * @param clusterId the id of that cluster, or empty for none
     * @param generation the generation of that cluster that it knows, or 0 for none
     * @param running whether its node is running
     * @param enabled whether its node starts at boot
     */
    record Status(
            String host,
            String version,
            String cluster,
            String clusterId,
            long generation,
            boolean running,
            boolean enabled)
            implements HostReply {}

    /** A certificate signing request (PKCS #10, DER). */
    record Key(byte[] request) implements HostReply {}

    /** The request succeeded. */
    record Done() implements HostReply {}

    /** The request was rejected, with a human-readable reason. */
    record Refused(String reason) implements HostReply {}

    /** Exit code and output of a command line. */
    record Output(int exit, String output, String errors) implements HostReply {}

    /** The response of an operation, as JSON. */
    record Result(String json) implements HostReply {}

    /** The failure of an operation, with a message for the administrator. */
    record Failure(Code code, String message) implements HostReply {
        /** Returns the reply that reports an exception. */
        public static Failure of(IOException failed) {
            return new Failure(Code.of(failed), String.valueOf(failed.getMessage()));
        }
    }

    /**
     * Returns the response of an operation, as JSON.
     *
     * @throws CallFailedException unless this is a {@link Result}
     */
    default String response() throws CallFailedException {
        return switch (this) {
            case Result result -> result.json();
            case Failure failure ->
                    throw new CallFailedException(failure.code(), failure.message());
            case Refused refused -> throw CallFailedException.refused(refused.reason());
            case Status _, Key _, Done _, Output _ ->
                    throw new CallFailedException(Code.FAILED, "unexpected reply type");
        };
    }
}
