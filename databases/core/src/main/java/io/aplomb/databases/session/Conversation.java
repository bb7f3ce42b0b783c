package io.aplomb.databases.session;

import io.aplomb.api.relay.RelayEffects;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The exchange of requests and replies after the login, including the replies that the relay gives
 * for a lost server. It never sends a statement for execution twice. Not thread-safe.
 */
final class Conversation {
    private final RelayEffects effects;
    private final ServerCalls calls;
    private final Requests requests;

    /** The open transaction, from just before its COMMIT until the next ReadyForQuery. */
    private Interruption.@Nullable Commit commit;

    /** The error for a transaction that has failed without the client's knowledge. */
    private @Nullable Message untold;

    /** Whether the relay has reported an error, and discards the rest of the batch. */
    private boolean discarding;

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

    /**
     * Handles a message, or returns false if it must wait.
     *
     * @param leaving whether a batch waits for the previous one, after which the session may move
     */
    boolean fromClient(Message message, boolean leaving) {
        Requests.Request request = requests.decode(message);
        forwarded = false;
        if (discarding) {
            if (request.type() == 'S') {
                endBatch();
            }
            return true;
        }
        boolean starts = request.expectsReply() && !requests.isBatchOpen();
        boolean commits = request.kind() == SqlText.Kind.COMMIT;
        // pgjdbc sends BEGIN as a batch of its own, and the first statement without waiting.
        boolean beginning =
                requests.status() == 'I' && requests.work() == Requests.Work.UNCOMMITTED;
        if (starts && !requests.isIdle() && (leaving || beginning || commits || untold != null)) {
            return false;
        }
        if (request.type() == 'C' && requests.isIdle() && requests.status() == 'T') {
            closeSeparately(message, request);
            return true;
        }
        if (untold != null && request.kind() == SqlText.Kind.ROLLBACK) {
            untold = request.executes() ? null : untold;
        } else if (untold != null && starts) {
            reject(request, untold);
            return true;
        } else if (untold != null
                && (request.executes() || request.kind() == SqlText.Kind.UNTRACEABLE)) {
            throw new ProtocolViolation("the transaction was rolled back in a failover");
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
        requests.reset('T');
    }

    private void beforeCommit(ServerCalls.Reply reply) {
        // After an error, such as a cancellation, COMMIT would roll back without reporting one.
        untold = reply.error();
        commit = untold == null ? Interruption.Commit.of(reply) : null;
    }

    private void reject(Requests.Request request, Message error) {
        untold = null;
        effects.toClient(error.bytes());
        if (request.kind() == SqlText.Kind.COMMIT) {
            calls.query("ROLLBACK", List.of(), Conversation::requireSuccess);
        }
        requests.reset(request.kind() == SqlText.Kind.COMMIT ? 'I' : 'E');
        discarding = true;
        if (request.endsBatch()) {
            endBatch();
        }
    }

    private static void requireSuccess(ServerCalls.Reply reply) {
        if (reply.error() != null) {
            throw new ProtocolViolation("the server has refused to restore the session");
        }
    }

    private void endBatch() {
        discarding = false;
        effects.toClient(Message.of('Z', String.valueOf(requests.status())).bytes());
    }

    void fromServer(Message message) {
        requests.answered(message);
        if (message.type() == 'Z') {
            commit = null;
        }
        effects.toClient(message.bytes());
    }

    /** Returns whether {@link #answer} can complete the requests in progress. */
    boolean isAnswerable() {
        return switch (requests.work()) {
            case NONE, UNCOMMITTED, AUTOCOMMIT -> true;
            case MIXED -> false;
            case COMMIT, ROLLBACK ->
                    !requests.hasFailed()
                            && requests.pending().stream().allMatch(Conversation::hasFixedReply);
        };
    }

    private static boolean hasFixedReply(Requests.Request request) {
        return request.type() == 'S'
                || request.type() == 'C'
                || ((request.kind() == SqlText.Kind.COMMIT
                                || request.kind() == SqlText.Kind.ROLLBACK)
                        && (request.type() != 'D' || request.portal()));
    }

    Interruption interrupt(boolean planned) {
        Interruption interruption = Interruption.of(requests, commit, planned);
        commit = null;
        return interruption;
    }

    /** Completes the requests that the lost server has not answered. */
    void answer(Interruption interruption, Interruption.Outcome outcome) {
        if (requests.isIdle()) {
            untold = requests.status() == 'T' ? outcome.error() : untold;
        } else if (outcome == Interruption.Outcome.SUCCEEDED) {
            confirm();
        } else {
            if (!requests.hasFailed()) {
                effects.toClient(outcome.error().bytes());
            }
            untold = null;
            discarding = requests.isBatchOpen();
            requests.reset(interruption.inBlock() ? 'E' : 'I');
            if (!discarding) {
                endBatch();
            }
        }
    }

    private void confirm() {
        Message complete =
                Message.of(
                        'C', requests.work() == Requests.Work.COMMIT ? "COMMIT\0" : "ROLLBACK\0");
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
                        fromServer(Message.of('Z', "I"));
                    }
                }
            }
        }
    }
}
