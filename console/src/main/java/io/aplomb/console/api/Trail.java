package io.aplomb.console.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.Outcome;
import io.aplomb.base.Clock;
import io.aplomb.console.access.Attempts;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Door;
import io.aplomb.console.api.Operation.Note;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.audit.AuditLog.Author;
import io.aplomb.console.audit.Deed;
import io.aplomb.console.http.RefusedException;
import io.aplomb.console.http.Reply;
import io.aplomb.console.http.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes API operations and records them in the audit log. Thread-safe. */
final class Trail {

    private static final Logger LOG = LoggerFactory.getLogger(Trail.class);

    /** Body fields that are not logged: the token is secret, and the text is long and kept in the history. */
    private static final Set<String> UNTOLD = Set.of("token", "text");

    private static final String RETRY_AFTER_S = "60";
    private static final int FIRST_FAILURE = 400;

    /** Invalid tokens per minute and address that are handled and logged individually. */
    private static final int WRONG_TOKENS = 10;

    /** Refusals per minute that are logged for one user. Without a limit, a viewer could flood the log until other users' entries are rotated out. */
    private static final int EXCESSES = 100;

    private final AuditLog audit;
    private final Clock clock;
    private final Attempts attempts;
    private final Attempts excesses;

    Trail(AuditLog audit, Clock clock) {
        this.audit = audit;
        this.clock = clock;
        this.attempts = new Attempts(clock, WRONG_TOKENS);
        this.excesses = new Attempts(clock, EXCESSES);
    }

    /** Executes the operation and audits it as its audit mode requires. */
    Reply follow(Operation operation, Call call) throws IOException, RefusedException {
        return switch (operation.note()) {
            case NEVER -> operation.handler().handle(call);
            case AFTER -> noteAfter(operation, call);
            case BEFORE -> noteBefore(operation, call);
        };
    }

    private Reply noteAfter(Operation operation, Call call) throws IOException, RefusedException {
        Reply reply;
        try {
            reply = operation.handler().handle(call);
        } catch (RefusedException refused) {
            throw refused(operation, call.request(), call.caller(), refused);
        }
        // The caller of a login is known only afterwards.
        Optional<Caller> caller =
                operation.answer() == Caller.class ? answered(reply, Caller.class) : call.caller();
        note(author(call.request(), caller), what(call), outcome(operation, reply));
        return reply;
    }

    private Reply noteBefore(Operation operation, Call call) throws IOException, RefusedException {
        Deed deed;
        try {
            deed = audit.begin(author(call.request(), call.caller()), clock.wallMs(), what(call));
        } catch (IOException full) {
            throw new IOException(
                    "The audit log cannot be written, so nothing was done: " + full.getMessage(),
                    full);
        }
        String outcome = "failed with an internal error";
        try {
            Reply reply = operation.handler().handle(call);
            outcome = outcome(operation, reply);
            return reply;
        } catch (RefusedException refused) {
            outcome = "refused: " + refused.reason();
            throw refused;
        } catch (IOException unanswered) {
            outcome = "no answer: " + unanswered.getMessage();
            throw unanswered;
        } finally {
            end(deed, outcome);
        }
    }

    /** Records the outcome. A write error is only logged, since the action has already happened. */
    private void end(Deed deed, String outcome) {
        try {
            audit.end(deed, outcome);
        } catch (IOException full) {
            LOG.error("The audit log cannot be written: {} ended: {}", deed, outcome, full);
        }
    }

    /** Audits a refusal if it is relevant to security: an invalid token, an insufficient role, or an invalid request for a change. @return the error to send */
    RefusedException refused(
            Operation operation, Request request, Optional<Caller> caller, RefusedException refused)
            throws IOException {
        boolean wrongToken =
                refused.status() == RefusedException.UNAUTHORIZED
                        && refused.fields().containsValue(Door.INVALID_TOKEN);
        if (wrongToken && !attempts.wrong(request.from())) {
            return new RefusedException(
                    RefusedException.TOO_MANY,
                    "Too many invalid tokens from this address.",
                    "Stop the program that keeps retrying with an old token.",
                    Map.of("Retry-After", RETRY_AFTER_S));
        }
        boolean excess =
                refused.status() == RefusedException.FORBIDDEN || operation.note() != Note.NEVER;
        if (wrongToken || (excess && caller.isPresent() && excesses.wrong(caller.get().name()))) {
            note(author(request, caller), what(request), "refused: " + refused.reason());
        }
        return refused;
    }

    /** Audits a cross-site request, subject to the rate limit. */
    void foreign(Request request, RefusedException refused) throws IOException {
        if (attempts.wrong(request.from())) {
            note(author(request, Optional.empty()), what(request), "refused: " + refused.reason());
        }
    }

    private void note(Author author, String what, String outcome) throws IOException {
        var _ = audit.note(author, clock.wallMs(), what, outcome);
    }

    private static Author author(Request request, Optional<Caller> caller) {
        return new Author(
                caller.map(Caller::name).orElse(""),
                caller.map(known -> known.role().word()).orElse(""),
                request.from().getHostAddress());
    }

    private static String what(Call call) {
        StringBuilder what = new StringBuilder(what(call.request()));
        if (call.body() != null) {
            JsonObject body = Json.GSON.toJsonTree(call.body()).getAsJsonObject();
            for (Map.Entry<String, JsonElement> entry : body.entrySet()) {
                if (!UNTOLD.contains(entry.getKey())) {
                    what.append(' ').append(entry.getKey()).append('=').append(entry.getValue());
                }
            }
        }
        return what.toString();
    }

    private static String what(Request request) {
        String path = request.path();
        return request.method()
                + " "
                + (path.startsWith(Api.BASE) ? path.substring(Api.BASE.length()) : path);
    }

    private static String outcome(Operation operation, Reply reply) {
        if (operation.answer() == Outcome.class) {
            return answered(reply, Outcome.class)
                    .map(outcome -> (outcome.done() ? "done: " : "not done: ") + outcome.text())
                    .orElse("done");
        }
        return reply.status() < FIRST_FAILURE ? "done" : "not done";
    }

    private static <T> Optional<T> answered(Reply reply, Class<T> type) {
        return reply instanceof Reply.Whole whole
                ? Optional.ofNullable(
                        Json.GSON.fromJson(new String(whole.body(), StandardCharsets.UTF_8), type))
                : Optional.empty();
    }
}
