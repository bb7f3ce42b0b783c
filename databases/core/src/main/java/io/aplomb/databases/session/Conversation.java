package io.aplomb.databases.session;

import io.aplomb.api.relay.RelayEffects;
import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Frontend;
import io.aplomb.databases.session.Codes.Status;
import io.aplomb.databases.session.Codes.Target;
import java.util.List;

/**
 * The exchange of requests and replies after the login, including the replies that the relay gives
 * for a lost server. It never sends a statement for execution twice. Not thread-safe.
 *
 * <p>The relay's knowledge of the client's transaction is a {@link Transaction}:
 *
 * <pre>
 *  Ordinary   -> Committing  the server has named the transaction that the client is about to commit
 *  Committing -> Ordinary    ReadyForQuery has arrived, or an Interruption has taken the transaction
 *  Ordinary   -> Aborted     the server was lost inside a block, or has failed to name the transaction
 *  Aborted    -> Ordinary    the client's ROLLBACK or COMMIT has ended the block
 * </pre>
 */
final class Conversation {
    /** The result of a message of the client. */
    enum Handling {
        /** It has not been consumed, and must be offered again. */
        DEFERRED,
        /** It went to the server, as the rest of a long message must. */
        FORWARDED,
        /** The relay has consumed it, and the rest of a long message is dropped. */
        CONSUMED
    }

    /** The state of the client's transaction. */
    private sealed interface Transaction {}

    /** The server's own replies are correct, whether or not a transaction is open. */
    private record Ordinary() implements Transaction {}

    /** The open transaction, from just before its COMMIT until the next ReadyForQuery. */
    private record Committing(Interruption.Commit commit) implements Transaction {}

    /**
     * A transaction block that a failover has aborted, in which every request gets the error until
     * the block ends. The server would answer a COMMIT there with the tag ROLLBACK and no error,
     * which most drivers report as success. One error is not enough, because a client may ignore
     * it, as PDO does with the result of its DEALLOCATE.
     */
    private record Aborted(Message error) implements Transaction {}

    /** The messages that the relay discards, up to a Sync, after it has reported an error. */
    private enum Discarding {
        NOTHING,
        BATCH,
        /**
         * A batch that begins with a COMMIT. The block ends if the client goes on to execute it.
         */
        COMMIT
    }

    private static final Transaction ORDINARY = new Ordinary();

    private final RelayEffects effects;
    private final ServerCalls calls;
    private final Requests requests;
    private Transaction transaction = ORDINARY;
    private Discarding discarding = Discarding.NOTHING;

    Conversation(RelayEffects effects, ServerCalls calls, Requests requests) {
        this.effects = effects;
        this.calls = calls;
        this.requests = requests;
    }

    /** Returns whether the client has yet to end a transaction block that a failover aborted. */
    boolean isAborted() {
        return transaction instanceof Aborted;
    }

    /** Returns the error that ends a session which the relay cannot follow in such a block. */
    static ProtocolViolation abortedBlock() {
        return new ProtocolViolation("the transaction was rolled back in a failover");
    }

    /**
     * Handles a message, unless it must wait.
     *
     * @param leaving whether a batch waits for the previous one, after which the session may move
     */
    Handling fromClient(Message message, boolean leaving) {
        Requests.Request request = requests.decode(message);
        if (discarding != Discarding.NOTHING) {
            discard(request);
            return Handling.CONSUMED;
        }
        boolean starts = request.expectsReply() && !requests.isBatchOpen();
        boolean commits = request.kind() == SqlText.Kind.COMMIT;
        // pgjdbc sends BEGIN as a batch of its own, and the first statement without waiting.
        boolean beginning =
                requests.status() == Status.IDLE && requests.work() == Requests.Work.UNCOMMITTED;
        if (starts && !requests.isIdle() && (leaving || beginning || commits || isAborted())) {
            return Handling.DEFERRED;
        }
        if (request.type() == Frontend.CLOSE
                && requests.isIdle()
                && requests.status() != Status.IDLE) {
            closeSeparately(message, request);
            return Handling.CONSUMED;
        }
        if (transaction instanceof Aborted(Message error)
                && !request.statement().sql().rollsBack()) {
            if (starts) {
                reject(request, error);
                return Handling.CONSUMED;
            } else if (request.executes() && requests.work() == Requests.Work.NONE) {
                throw abortedBlock();
            }
        } else if (starts
                && commits
                && !(transaction instanceof Committing)
                && requests.status() == Status.IN_BLOCK) {
            calls.query(SessionSql.TRANSACTION, List.of(), this::beforeCommit);
            return Handling.DEFERRED;
        }
        requests.sent(request);
        effects.toServer(message.bytes());
        return Handling.FORWARDED;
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
        fromServer(Message.of(Backend.CLOSE_COMPLETE, ""));
        requests.reset(requests.status());
    }

    private void beforeCommit(ServerCalls.Reply reply) {
        // After an error, such as a cancellation, COMMIT would roll back without reporting one.
        Message error = reply.error();
        transaction =
                error == null ? new Committing(Interruption.Commit.of(reply)) : new Aborted(error);
    }

    private void reject(Requests.Request request, Message error) {
        effects.toClient(error.bytes());
        requests.reset(Status.IN_FAILED_BLOCK);
        discarding = request.kind() == SqlText.Kind.COMMIT ? Discarding.COMMIT : Discarding.BATCH;
        discard(request);
        if (request.executes() && request.endsBatch()) {
            endBatch();
        }
    }

    private void discard(Requests.Request request) {
        if (discarding == Discarding.COMMIT && request.executes()) {
            calls.query("ROLLBACK", List.of(), Conversation::requireSuccess);
            requests.reset(Status.IDLE);
            transaction = ORDINARY;
            discarding = Discarding.BATCH;
        }
        if (request.type() == Frontend.SYNC) {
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
        effects.toClient(Message.readyForQuery(requests.status()).bytes());
    }

    void fromServer(Message message) {
        requests.answered(message);
        boolean ends =
                switch (transaction) {
                    case Ordinary _ -> false;
                    case Committing _ -> message.type() == Backend.READY_FOR_QUERY;
                    // Of the statements in an aborted block, only ROLLBACK reaches the server.
                    case Aborted _ -> message.type() == Backend.COMMAND_COMPLETE;
                };
        if (ends) {
            transaction = ORDINARY;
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
        return request.type() == Frontend.SYNC
                || request.type() == Frontend.CLOSE
                || (request.kind() == kind
                        && (request.type() != Frontend.DESCRIBE || request.portal()));
    }

    Interruption interrupt(boolean planned) {
        if (transaction instanceof Committing(Interruption.Commit commit)) {
            transaction = ORDINARY;
            return Interruption.of(requests, commit, planned);
        }
        return Interruption.of(requests, null, planned);
    }

    /** Completes the requests that the lost server has not answered. */
    void answer(Interruption interruption, Interruption.Outcome outcome) {
        if (outcome == Interruption.Outcome.SUCCEEDED) {
            confirm(requests.work() == Requests.Work.COMMIT ? "COMMIT" : "ROLLBACK", Status.IDLE);
        } else if (isOnlyBeginning()) {
            // After a failed BEGIN, Psycopg 2 sends no ROLLBACK and would never leave the block.
            confirm("BEGIN", Status.IN_BLOCK);
        } else if (!requests.isIdle()) {
            if (!requests.hasFailed()) {
                effects.toClient(outcome.error().bytes());
            }
            boolean batchOpen = requests.isBatchOpen();
            requests.reset(interruption.inBlock() ? Status.IN_FAILED_BLOCK : Status.IDLE);
            if (batchOpen) {
                discarding = Discarding.BATCH;
            } else {
                endBatch();
            }
        }
        transaction = interruption.inBlock() ? new Aborted(outcome.error()) : ORDINARY;
        if (interruption.inBlock()) {
            // The server must be in a block that the client's ROLLBACK can end, and nothing commit.
            calls.query("BEGIN", List.of(), Conversation::requireSuccess);
            calls.query(SessionSql.FAIL, List.of(), _ -> {});
        }
    }

    private boolean isOnlyBeginning() {
        return requests.work() == Requests.Work.UNCOMMITTED
                && requests.status() == Status.IDLE
                && !requests.isBatchOpen()
                && hasFixedReplies(SqlText.Kind.BEGIN);
    }

    private void confirm(String tag, char status) {
        Message complete = Message.of(Backend.COMMAND_COMPLETE, tag + '\0');
        for (Requests.Request request : requests.pending()) {
            switch (request.type()) {
                case Frontend.PARSE -> {
                    calls.call(List.of(request.statement().parse()), Conversation::requireSuccess);
                    fromServer(Message.of(Backend.PARSE_COMPLETE, ""));
                }
                case Frontend.CLOSE -> {
                    String target =
                            (request.portal() ? Target.PORTAL : Target.STATEMENT)
                                    + request.name()
                                    + '\0';
                    calls.call(
                            List.of(Message.of(Frontend.CLOSE, target)),
                            Conversation::requireSuccess);
                    fromServer(Message.of(Backend.CLOSE_COMPLETE, ""));
                }
                case Frontend.BIND -> fromServer(Message.of(Backend.BIND_COMPLETE, ""));
                case Frontend.DESCRIBE -> fromServer(Message.of(Backend.NO_DATA, ""));
                default -> {
                    if (request.executes() && !requests.hasCompleted()) {
                        fromServer(complete);
                    }
                    if (request.endsBatch()) {
                        fromServer(Message.readyForQuery(status));
                    }
                }
            }
        }
    }
}
