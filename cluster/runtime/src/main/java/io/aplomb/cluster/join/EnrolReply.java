package io.aplomb.cluster.join;

/** Reply to an {@link EnrolRequest}. */
public sealed interface EnrolReply {

    /**
     * Status of a machine.
     *
     * @param host its name
     * @param version its Aplomb version
     * @param cluster the cluster that it is configured for, or empty for none
     * @param running whether its node is running
     * @param enabled whether its node starts at boot
     */
    record Status(String host, String version, String cluster, boolean running, boolean enabled)
            implements EnrolReply {}

    /** A certificate signing request (PKCS #10, DER). */
    record Key(byte[] request) implements EnrolReply {}

    /** The request succeeded. */
    record Done() implements EnrolReply {}

    /** The request was rejected, with a human-readable reason. */
    record Refused(String reason) implements EnrolReply {}

    /** Exit code and output of a command line. */
    record Output(int exit, String output, String errors) implements EnrolReply {}
}
