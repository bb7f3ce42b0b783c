package io.aplomb.console.api;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.api.platform.CommandRun;
import io.aplomb.base.Clock;
import io.aplomb.console.access.Authenticator;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.FailureRateLimiter;
import io.aplomb.console.api.ApiOperation.AuditMode;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.console.audit.AuditLog.Author;
import io.aplomb.console.http.HttpStatusException;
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
final class Auditor {

    private static final Logger LOG = LoggerFactory.getLogger(Auditor.class);

    /**
     * Body fields that are not logged: the token is secret, and the text is long and kept in the
     * history.
     */
    private static final Set<String> UNLOGGED_FIELDS = Set.of("token", "text");

    private static final String RETRY_AFTER_S = "60";
    private static final int FIRST_FAILURE = 400;

    /** Invalid tokens per minute and address that are handled and logged individually. */
    private static final int MAX_INVALID_TOKENS = 10;

    /**
     * Refusals per minute that are logged for one user. Without a limit, a viewer could flood the
     * log until other users' entries are rotated out.
     */
    private static final int MAX_LOGGED_REFUSALS = 100;

    private final AuditLog audit;
    private final Clock clock;
    private final FailureRateLimiter invalidTokens;
    private final FailureRateLimiter refusals;

    Auditor(AuditLog audit, Clock clock) {
        this.audit = audit;
        this.clock = clock;
        this.invalidTokens = new FailureRateLimiter(clock, MAX_INVALID_TOKENS);
        this.refusals = new FailureRateLimiter(clock, MAX_LOGGED_REFUSALS);
    }

    /** Executes the operation and audits it as its audit mode requires. */
    Reply execute(ApiOperation operation, ApiCall call) throws IOException, HttpStatusException {
        return switch (operation.auditMode()) {
            case NEVER -> operation.handler().handle(call);
            case AFTER -> auditAfter(operation, call);
            case BEFORE -> auditBefore(operation, call);
        };
    }

    private Reply auditAfter(ApiOperation operation, ApiCall call)
            throws IOException, HttpStatusException {
        Reply reply;
        try {
            reply = operation.handler().handle(call);
        } catch (HttpStatusException refused) {
            throw auditRefusal(operation, call.request(), call.caller(), refused);
        }
        // The caller of a login is known only afterwards.
        Optional<Caller> caller =
                operation.responseType() == Caller.class
                        ? parseBody(reply, Caller.class)
                        : call.caller();
        record(author(call.request(), caller), describe(call), outcome(operation, reply));
        return reply;
    }

    private Reply auditBefore(ApiOperation operation, ApiCall call)
            throws IOException, HttpStatusException {
        AuditEntry auditEntry;
        try {
            auditEntry =
                    audit.begin(
                            author(call.request(), call.caller()), clock.wallMs(), describe(call));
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
        } catch (HttpStatusException refused) {
            outcome = "refused: " + refused.reason();
            throw refused;
        } catch (IOException unavailable) {
            outcome = "no answer: " + unavailable.getMessage();
            throw unavailable;
        } finally {
            end(auditEntry, outcome);
        }
    }

    /** Records the outcome. A write error is only logged, since the action has already happened. */
    private void end(AuditEntry auditEntry, String outcome) {
        try {
            audit.end(auditEntry, outcome);
        } catch (IOException full) {
            LOG.error("The audit log cannot be written: {} ended: {}", auditEntry, outcome, full);
        }
    }

    /**
     * Audits a refusal if it is relevant to security: an invalid token, an insufficient role, or an
     * invalid request for a change.
     *
     * @return the error to send
     */
    HttpStatusException auditRefusal(
            ApiOperation operation,
            Request request,
            Optional<Caller> caller,
            HttpStatusException refused)
            throws IOException {
        boolean invalidToken =
                refused.status() == HttpStatusException.UNAUTHORIZED
                        && refused.fields().containsValue(Authenticator.INVALID_TOKEN);
        if (invalidToken && !invalidTokens.recordFailure(request.from())) {
            return new HttpStatusException(
                    HttpStatusException.TOO_MANY,
                    "Too many invalid tokens from this address.",
                    "Stop the program that keeps retrying with an old token.",
                    Map.of("Retry-After", RETRY_AFTER_S));
        }
        boolean auditable =
                refused.status() == HttpStatusException.FORBIDDEN
                        || operation.auditMode() != AuditMode.NEVER;
        if (invalidToken
                || (auditable
                        && caller.isPresent()
                        && refusals.recordFailure(caller.get().name()))) {
            record(author(request, caller), describe(request), "refused: " + refused.reason());
        }
        return refused;
    }

    /** Audits a cross-site request, subject to the rate limit. */
    void auditCrossSite(Request request, HttpStatusException refused) throws IOException {
        if (invalidTokens.recordFailure(request.from())) {
            record(
                    author(request, Optional.empty()),
                    describe(request),
                    "refused: " + refused.reason());
        }
    }

    private void record(Author author, String what, String outcome) throws IOException {
        audit.record(author, clock.wallMs(), what, outcome);
    }

    private static Author author(Request request, Optional<Caller> caller) {
        return new Author(
                caller.map(Caller::name).orElse(""),
                caller.map(known -> known.role().label()).orElse(""),
                request.from().getHostAddress());
    }

    private static String describe(ApiCall call) {
        StringBuilder what = new StringBuilder(describe(call.request()));
        if (call.body() != null) {
            JsonObject body = JsonResponses.GSON.toJsonTree(call.body()).getAsJsonObject();
            for (Map.Entry<String, JsonElement> entry : body.entrySet()) {
                if (!UNLOGGED_FIELDS.contains(entry.getKey())) {
                    what.append(' ').append(entry.getKey()).append('=').append(entry.getValue());
                }
            }
        }
        return what.toString();
    }

    private static String describe(Request request) {
        String path = request.path();
        return request.method()
                + " "
                + (path.startsWith(Api.BASE) ? path.substring(Api.BASE.length()) : path);
    }

    private static String outcome(ApiOperation operation, Reply reply) {
        if (operation.responseType() == ActionOutcome.class) {
            return parseBody(reply, ActionOutcome.class)
                    .map(outcome -> (outcome.done() ? "done: " : "not done: ") + outcome.text())
                    .orElse("done");
        }
        if (operation.responseType() == CommandRun.class) {
            return "started";
        }
        return reply.status() < FIRST_FAILURE ? "done" : "not done";
    }

    private static <T> Optional<T> parseBody(Reply reply, Class<T> type) {
        return reply instanceof Reply.Buffered whole
                ? Optional.ofNullable(
                        JsonResponses.GSON.fromJson(
                                new String(whole.body(), StandardCharsets.UTF_8), type))
                : Optional.empty();
    }
}
