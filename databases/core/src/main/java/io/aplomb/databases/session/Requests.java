package io.aplomb.databases.session;

import io.aplomb.databases.session.Codes.Backend;
import io.aplomb.databases.session.Codes.Frontend;
import io.aplomb.databases.session.Codes.Status;
import io.aplomb.databases.session.Codes.Target;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The requests that the server has been sent and has not answered. A <i>batch</i> is a Query, or
 * the messages up to a Sync; the server ends each with ReadyForQuery. Not thread-safe.
 *
 * <p>Source: PostgreSQL manual, "Frontend/Backend Protocol", sections "Extended Query" and
 * "Pipelining".
 */
final class Requests {
    /** Bounds of the memory of a pipeline. A session that exceeds one is no longer followed. */
    private static final int MAX_PENDING = 50_000;

    private static final int MAX_PARSED_BYTES = 8 << 20;

    /** Names that the server neither truncates nor converts. */
    private static final Pattern NAME = Pattern.compile("[!-~]{1,63}");

    private static final Prepared UNKNOWN = new Prepared("", SqlText.UNKNOWN);
    private static final Prepared NONE = new Prepared("", SqlText.of(""));

    /**
     * A decoded message of the client.
     *
     * @param portal whether {@code name} is that of a portal, and not of a statement
     */
    record Request(char type, boolean portal, String name, Prepared statement) {
        SqlText.Kind kind() {
            return statement.sql().kind();
        }

        boolean executes() {
            return type == Frontend.QUERY
                    || type == Frontend.EXECUTE
                    || type == Frontend.FUNCTION_CALL;
        }

        boolean endsBatch() {
            return type == Frontend.QUERY
                    || type == Frontend.SYNC
                    || type == Frontend.FUNCTION_CALL;
        }

        /** Returns false for Flush and the messages of COPY. */
        boolean expectsReply() {
            return type != Frontend.FLUSH
                    && type != Frontend.COPY_DATA
                    && type != Frontend.COPY_DONE
                    && type != Frontend.COPY_FAIL;
        }
    }

    /** What the statements that were sent since the server was last idle can have done. */
    enum Work {
        NONE,
        /** They are all inside a transaction block that is still open. */
        UNCOMMITTED,
        AUTOCOMMIT,
        COMMIT,
        ROLLBACK,
        MIXED
    }

    private final SessionState state;
    private final Deque<Request> pending = new ArrayDeque<>();
    private final Map<String, Prepared> unconfirmed = new HashMap<>();
    private final Map<String, Prepared> portals = new HashMap<>();
    private long parsedBytes;
    private char status = Status.IDLE;
    private Work work = Work.NONE;
    private boolean batchOpen;
    private boolean failed;
    private boolean completed;
    private boolean copying;

    Requests(SessionState state) {
        this.state = state;
    }

    /** Returns the {@link Status} of the last ReadyForQuery. */
    char status() {
        return status;
    }

    Work work() {
        return work;
    }

    boolean isIdle() {
        return !batchOpen && pending.isEmpty();
    }

    /** Returns whether the client has yet to send the Sync of its last batch. */
    boolean isBatchOpen() {
        return batchOpen;
    }

    /** Returns whether the client has received an error for the current batch. */
    boolean hasFailed() {
        return failed;
    }

    /** Returns whether the client has received a CommandComplete for the current batch. */
    boolean hasCompleted() {
        return completed;
    }

    List<Request> pending() {
        return List.copyOf(pending);
    }

    /** Decodes a message of the client. This changes nothing. */
    Request decode(Message message) {
        char type = message.type();
        if (type == Frontend.FUNCTION_CALL
                || (message.missingBytes() > 0
                        && (type == Frontend.QUERY || type == Frontend.PARSE))) {
            return new Request(type, false, "", new Prepared("", SqlText.UNTRACEABLE));
        }
        return switch (type) {
            case Frontend.QUERY ->
                    new Request(
                            type, false, "", new Prepared("", SqlText.of(message.readString())));
            case Frontend.PARSE ->
                    new Request(
                            type,
                            false,
                            message.readString(),
                            new Prepared(message.body(), SqlText.of(message.readString())));
            case Frontend.BIND ->
                    new Request(
                            type, true, message.readString(), find(false, message.readString()));
            case Frontend.EXECUTE, Frontend.DESCRIBE, Frontend.CLOSE -> {
                boolean portal = type == Frontend.EXECUTE || message.readByte() == Target.PORTAL;
                String name = message.readString();
                yield new Request(
                        type, portal, name, type == Frontend.CLOSE ? NONE : find(portal, name));
            }
            case Frontend.SYNC,
                    Frontend.FLUSH,
                    Frontend.COPY_DATA,
                    Frontend.COPY_DONE,
                    Frontend.COPY_FAIL ->
                    new Request(type, false, "", NONE);
            default -> throw new ProtocolViolation("a message has the unknown type " + (int) type);
        };
    }

    private Prepared find(boolean portal, String name) {
        Prepared found = (portal ? portals : unconfirmed).get(name);
        if (found != null) {
            return found;
        }
        return portal ? UNKNOWN : state.statements().getOrDefault(name, UNKNOWN);
    }

    void sent(Request request) {
        if (!request.expectsReply()) {
            copying &= request.type() == Frontend.COPY_DATA || request.type() == Frontend.FLUSH;
            return;
        }
        if (failed && pending.isEmpty() && request.type() != Frontend.SYNC) {
            return; // The server discards it.
        }
        if (!batchOpen && !pending.isEmpty()) {
            work = Work.MIXED;
        }
        pending.add(request);
        batchOpen = !request.endsBatch();
        state.note(request.statement().sql());
        if (request.executes()) {
            state.ran(request.statement().sql());
            work = workAfter(request.kind());
        } else if (request.type() == Frontend.PARSE) {
            unconfirmed.put(request.name(), request.statement());
            parsedBytes += request.statement().sizeBytes();
        } else if (request.type() == Frontend.BIND) {
            portals.put(request.name(), request.statement());
        } else if (request.type() == Frontend.CLOSE && request.portal()) {
            portals.remove(request.name());
        }
        if (copying
                || pending.size() + portals.size() + unconfirmed.size() > MAX_PENDING
                || parsedBytes > MAX_PARSED_BYTES
                || !(request.name().isEmpty() || NAME.matcher(request.name()).matches())) {
            state.markUntraceable();
        }
    }

    private Work workAfter(SqlText.Kind kind) {
        boolean inBlock = status != Status.IDLE || work == Work.UNCOMMITTED;
        Work next =
                switch (kind) {
                    case BEGIN -> Work.UNCOMMITTED;
                    case PLAIN -> inBlock ? Work.UNCOMMITTED : Work.AUTOCOMMIT;
                    case COMMIT -> Work.COMMIT;
                    case ROLLBACK -> Work.ROLLBACK;
                    case OTHER, UNTRACEABLE -> Work.MIXED;
                };
        return work == Work.NONE || (work == next && kind == SqlText.Kind.PLAIN)
                ? next
                : Work.MIXED;
    }

    /** Records a message that the client receives. */
    void answered(Message reply) {
        switch (reply.type()) {
            case Backend.PARSE_COMPLETE -> {
                Request parse = take(Frontend.PARSE);
                state.add(parse.name(), parse.statement());
            }
            case Backend.BIND_COMPLETE -> take(Frontend.BIND);
            case Backend.CLOSE_COMPLETE -> {
                Request close = take(Frontend.CLOSE);
                if (!close.portal()) {
                    state.remove(close.name());
                }
            }
            case Backend.PARAMETER_DESCRIPTION, Backend.ROW_DESCRIPTION, Backend.NO_DATA ->
                    described(reply);
            case Backend.COMMAND_COMPLETE, Backend.EMPTY_QUERY_RESPONSE, Backend.PORTAL_SUSPENDED ->
                    completed(reply);
            case Backend.ERROR_RESPONSE -> failed();
            case Backend.COPY_IN_RESPONSE -> {
                // The server ignores a Sync during COPY, but not one that it reads after an error.
                copying = true;
                if (pending.size() != 1 || !isNext(Frontend.QUERY)) {
                    state.markUntraceable();
                }
            }
            case Backend.PARAMETER_STATUS -> state.report(reply);
            case Backend.READY_FOR_QUERY -> ready(reply.readByte());
            default -> {}
        }
    }

    private void described(Message reply) {
        if (isNext(Frontend.DESCRIBE)) {
            Prepared statement =
                    (reply.type() == Backend.PARAMETER_DESCRIPTION
                                    ? pending.element()
                                    : take(Frontend.DESCRIBE))
                            .statement();
            if (statement != UNKNOWN) {
                statement.described(reply);
            }
        }
    }

    private void completed(Message reply) {
        completed = true;
        Request request = isNext(Frontend.QUERY) ? pending.element() : take(Frontend.EXECUTE);
        String deallocated = request.statement().sql().deallocated();
        if (!deallocated.isEmpty()) {
            state.deallocated(deallocated);
        }
        if (state.activity() == SessionState.Activity.ANY && reply.body().equals("LOAD\0")) {
            state.markUntraceable();
        }
    }

    private void failed() {
        failed = true;
        copying = false;
        portals.clear();
        if (isNext(Frontend.PARSE) && pending.element().name().isEmpty()) {
            state.remove("");
        }
        if (!isNext(Frontend.QUERY)) {
            while (!pending.isEmpty() && !isNext(Frontend.SYNC)) {
                pending.remove();
            }
            batchOpen |= pending.isEmpty();
        }
    }

    private void ready(char newStatus) {
        if (isNext(Frontend.QUERY)) {
            pending.remove();
            state.remove("");
        } else {
            take(Frontend.SYNC);
        }
        if (failed && !pending.isEmpty()) {
            // Later batches were decoded as if each Parse and Bind of this one had succeeded.
            state.ran(SqlText.UNKNOWN);
        }
        status = newStatus;
        failed = false;
        completed = false;
        if (pending.isEmpty()) {
            reset(newStatus);
        }
    }

    /** Forgets the requests in progress. */
    void reset(char newStatus) {
        status = newStatus;
        work = Work.NONE;
        batchOpen = false;
        failed = false;
        completed = false;
        copying = false;
        parsedBytes = 0;
        pending.clear();
        unconfirmed.clear();
        if (newStatus != Status.IN_BLOCK) {
            portals.clear();
        }
    }

    private boolean isNext(char type) {
        return !pending.isEmpty() && pending.element().type() == type;
    }

    private Request take(char type) {
        if (!isNext(type)) {
            throw new ProtocolViolation("the server's reply matches no request");
        }
        return pending.remove();
    }
}
