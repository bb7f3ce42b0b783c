package io.aplomb.databases.session;

import io.aplomb.databases.session.Codes.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work of a session at the moment at which it lost its server. Immutable.
 *
 * @param outcome the result, as far as it is known without another server
 * @param commit the transaction whose result the next server may know, or null
 * @param inBlock whether the client is left inside a transaction block
 * @param planned whether the server's route had been withdrawn
 */
record Interruption(Outcome outcome, @Nullable Commit commit, boolean inBlock, boolean planned) {
    /** The result of the requests in progress. */
    enum Outcome {
        /** The COMMIT or ROLLBACK has taken effect. */
        SUCCEEDED,
        ROLLED_BACK,
        UNKNOWN;

        /** Returns the error for a result other than success. */
        Message error() {
            return this == ROLLED_BACK
                    ? Message.error(
                            "ERROR",
                            "40001",
                            "the primary server was lost, and the transaction was rolled back")
                    : Message.error(
                            "ERROR",
                            "08007",
                            "the primary server was lost, and the transaction may have been committed");
        }
    }

    /**
     * A transaction just before its COMMIT was sent.
     *
     * @param id its ID, or 0 if it has written nothing
     * @param promotion the server's {@link SessionSql#PROMOTION}
     */
    record Commit(long id, String promotion) {
        static Commit of(ServerCalls.Reply reply) {
            List<String> row = reply.row(2);
            try {
                return new Commit(Long.parseLong('0' + row.getFirst()), row.get(1));
            } catch (NumberFormatException _) {
                throw new ProtocolViolation("the server has returned an invalid transaction ID");
            }
        }
    }

    static Interruption of(Requests requests, @Nullable Commit commit, boolean planned) {
        return switch (requests.work()) {
            case NONE ->
                    new Interruption(
                            Outcome.ROLLED_BACK, null, requests.status() != Status.IDLE, planned);
            case UNCOMMITTED -> new Interruption(Outcome.ROLLED_BACK, null, true, planned);
            case ROLLBACK -> new Interruption(Outcome.SUCCEEDED, null, false, planned);
            case COMMIT ->
                    requests.hasCompleted()
                            ? new Interruption(Outcome.SUCCEEDED, null, false, planned)
                            : new Interruption(Outcome.UNKNOWN, commit, false, planned);
            case AUTOCOMMIT, MIXED -> new Interruption(Outcome.UNKNOWN, null, false, planned);
        };
    }
}
