package io.aplomb.databases.session;

import io.aplomb.api.relay.RelayEffects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The exchange of requests and replies after the login, including the replies that the relay gives
 * for a lost server. It never sends a statement for execution twice. Not thread-safe.
 */
final class Conversation {
    /** The messages that the relay discards, up to a Sync, after it has reported an error. */
    private enum Discarding {
        NOTHING,
        BATCH,
        /**
         * A batch that begins with a COMMIT. The block ends if the client goes on to execute it.
         */
        COMMIT
    }

    private final RelayEffects effects;
    private final ServerCalls calls;
    private final Requests requests;

    /** The open transaction, from just before its COMMIT until the next ReadyForQuery. */
    private Interruption.@Nullable Commit commit;

    /**
     * The error for every request in a transaction block that a failover has aborted, until the
     * block ends. The server would answer a COMMIT there with the tag ROLLBACK and no error, which
     * most drivers report as success. One error is not enough, because a client may ignore it, as
     * PDO does with the result of its DEALLOCATE.
     */
    private @Nullable Message aborted;

    private Discarding discarding = Discarding.NOTHING;
    private boolean forwarded;

    Conversation(RelayEffects effects, ServerCalls calls, Requests requests) {
        this.effects = effects;
        this.calls = calls;
        this.requests = requests;
    }

    /** Returns whether the last message of the client went to the server. */
    boolean hasForwarded() {
        return forwarded;
    }

    /** Returns whether the client has yet to end a transaction block that a failover aborted. */
    boolean isAborted() {
        return aborted != null;
    }

    /** Returns the error that ends a session which the relay cannot follow in such a block. */
    static ProtocolViolation abortedBlock() {
        return new ProtocolViolation("the transaction was rolled back in a failover");
    }

    /**
     * Handles a message, or returns false if it must wait.
     *
     * @param leaving whether a batch waits for the previous one, after which the session may move
     */
    boolean fromClient(Message message, boolean leaving) {
        Requests.Request request = requests.decode(message);
        forwarded = false;
        if (discarding != Discarding.NOTHING) {
            discard(request);
            return true;
        }
        boolean starts = request.expectsReply() && !requests.isBatchOpen();
        boolean commits = request.kind() == SqlText.Kind.COMMIT;
        // pgjdbc sends BEGIN as a batch of its own, and the first statement without waiting.
        boolean beginning =
                requests.status() == 'I' && requests.work() == Requests.Work.UNCOMMITTED;
        if (starts && !requests.isIdle() && (leaving || beginning || commits || isAborted())) {
            return false;
        }
        if (request.type() == 'C' && requests.isIdle() && requests.status() != 'I') {
            closeSeparately(message, request);
            return true;
        }
        if (aborted != null && !request.statement().sql().rollsBack()) {
            if (starts) {
                reject(request, aborted);
                return true;
            } else if (request.executes() && requests.work() == Requests.Work.NONE) {
                throw abortedBlock();
            }
        } else if (starts && commits && commit == null && requests.status() == 'T') {
            calls.query(SessionSql.TRANSACTION, List.of(), this::beforeCommit);
            return false;
        }
        requests.sent(request);
        forwarded = true;
        effects.toServer(message.bytes());
        return true;
    }

    /**
     * Keeps a Close out of its batch. pgjdbc puts it before any statement, and so before COMMIT.
     */
    private void closeSeparately(Message message, Requests.Request request) {
        if (message.missingBytes() > 0) {
            throw new ProtocolViolation("a name is too long");
        }
        calls.call(List.of(message), Conversation::requireSuccess);
        requests.sent(request);
        fromServer(Message.of('3', ""));
        requests.reset(requests.status());
    }

    private void beforeCommit(ServerCalls.Reply reply) {
        // After an error, such as a cancellation, COMMIT would roll back without reporting one.
        aborted = reply.error();
        commit = aborted == null ? Interruption.Commit.of(reply) : null;
    }

    private void reject(Requests.Request request, Message error) {
        effects.toClient(error.bytes());
        requests.reset('E');
        discarding = request.kind() == SqlText.Kind.COMMIT ? Discarding.COMMIT : Discarding.BATCH;
        discard(request);
        if (request.executes() && request.endsBatch()) {
            endBatch();
        }
    }

    private void discard(Requests.Request request) {
        if (discarding == Discarding.COMMIT && request.executes()) {
            calls.query("ROLLBACK", List.of(), Conversation::requireSuccess);
            requests.reset('I');
            aborted = null;
            discarding = Discarding.BATCH;
        }
        if (request.type() == 'S') {
            endBatch();
        }
    }

    private static void requireSuccess(ServerCalls.Reply reply) {
        if (reply.error() != null) {
            throw new ProtocolViolation("the server has refused to restore the session");
        }
    }

    private void endBatch() {
        discarding = Discarding.NOTHING;
        effects.toClient(Message.of('Z', String.valueOf(requests.status())).bytes());
    }

    void fromServer(Message message) {
        requests.answered(message);
        if (message.type() == 'Z') {
            commit = null;
        } else if (message.type() == 'C') {
            // Of the statements in an aborted block, only ROLLBACK reaches the server.
            aborted = null;
        }
        effects.toClient(message.bytes());
    }

    /** Returns whether {@link #answer} can complete the requests in progress. */
    boolean isAnswerable() {
        return switch (requests.work()) {
            case NONE, UNCOMMITTED, AUTOCOMMIT -> true;
            case MIXED -> false;
            case COMMIT -> hasFixedReplies(SqlText.Kind.COMMIT);
            case ROLLBACK -> hasFixedReplies(SqlText.Kind.ROLLBACK);
        };
    }

    private boolean hasFixedReplies(SqlText.Kind kind) {
        return !requests.hasFailed()
                && requests.pending().stream().allMatch(request -> hasFixedReply(request, kind));
    }

    private static boolean hasFixedReply(Requests.Request request, SqlText.Kind kind) {
        return request.type() == 'S'
                || request.type() == 'C'
                || (request.kind() == kind && (request.type() != 'D' || request.portal()));
    }

    Interruption interrupt(boolean planned) {
        Interruption interruption = Interruption.of(requests, commit, planned);
        commit = null;
        return interruption;
    }

    /** Completes the requests that the lost server has not answered. */
    void answer(Interruption interruption, Interruption.Outcome outcome) {
        if (outcome == Interruption.Outcome.SUCCEEDED) {
            confirm(requests.work() == Requests.Work.COMMIT ? "COMMIT" : "ROLLBACK", 'I');
        } else if (isOnlyBeginning()) {
            // After a failed BEGIN, Psycopg 2 sends no ROLLBACK and would never leave the block.
            confirm("BEGIN", 'T');
        } else if (!requests.isIdle()) {
            if (!requests.hasFailed()) {
                effects.toClient(outcome.error().bytes());
            }
            boolean batchOpen = requests.isBatchOpen();
            requests.reset(interruption.inBlock() ? 'E' : 'I');
            if (batchOpen) {
                discarding = Discarding.BATCH;
            } else {
                endBatch();
            }
        }
        aborted = null;
        if (interruption.inBlock()) {
            // The server must be in a block that the client's ROLLBACK can end, and nothing commit.
            aborted = outcome.error();
            calls.query("BEGIN", List.of(), Conversation::requireSuccess);
            calls.query(SessionSql.FAIL, List.of(), _ -> {});
        }
    }

    private boolean isOnlyBeginning() {
        return requests.work() == Requests.Work.UNCOMMITTED
                && requests.status() == 'I'
                && !requests.isBatchOpen()
                && hasFixedReplies(SqlText.Kind.BEGIN);
    }

    private void confirm(String tag, char status) {
        Message complete = Message.of('C', tag + '\0');
        for (Requests.Request request : requests.pending()) {
            switch (request.type()) {
                case 'P' -> {
                    calls.call(List.of(request.statement().parse()), Conversation::requireSuccess);
                    fromServer(Message.of('1', ""));
                }
                case 'C' -> {
                    String target = (request.portal() ? 'P' : 'S') + request.name() + '\0';
                    calls.call(List.of(Message.of('C', target)), Conversation::requireSuccess);
                    fromServer(Message.of('3', ""));
                }
                case 'B' -> fromServer(Message.of('2', ""));
                case 'D' -> fromServer(Message.of('n', ""));
                default -> {
                    if (request.executes() && !requests.hasCompleted()) {
                        fromServer(complete);
                    }
                    if (request.endsBatch()) {
                        fromServer(Message.of('Z', String.valueOf(status)));
                    }
                }
            }
        }
    }
}
