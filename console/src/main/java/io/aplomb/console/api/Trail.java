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

/** Has operations done so that the audit log knows of them. */
final class Trail {

    private static final Logger LOG = LoggerFactory.getLogger(Trail.class);

    /** Of a request's body: one is secret, the other long and in the history. */
    private static final Set<String> UNTOLD = Set.of("token", "text");

    private static final String RETRY_AFTER_S = "60";
    private static final int FIRST_FAILURE = 400;

    /** Wrong tokens a minute that are answered and noted one by one. */
    private static final int WRONG_TOKENS = 10;

    /**
     * Refusals a minute of somebody who is known that are noted one by one. Who may only look could
     * else fill the log until it forgets what others did.
     */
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

    /** Does it, with its begin and its end in the log where it is to be noted. */
    Reply follow(Operation operation, Call call) throws IOException, RefusedException {
        return switch (operation.note()) {
            case NEVER -> operation.handler().answer(call);
            case AFTER -> noteAfter(operation, call);
            case BEFORE -> noteBefore(operation, call);
        };
    }

    private Reply noteAfter(Operation operation, Call call) throws IOException, RefusedException {
        Reply reply;
        try {
            reply = operation.handler().answer(call);
        } catch (RefusedException refused) {
            throw refused(operation, call.request(), call.caller(), refused);
        }
        // Who logs in is known only now.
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
        String outcome = "failed by a mistake of the console";
        try {
            Reply reply = operation.handler().answer(call);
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

    /** What was done is done, even where its end cannot be noted. */
    private void end(Deed deed, String outcome) {
        try {
            audit.end(deed, outcome);
        } catch (IOException full) {
            LOG.error("The audit log cannot be written: {} ended: {}", deed, outcome, full);
        }
    }

    /**
     * Notes a refusal where it says something about somebody: he showed a wrong token, wanted what
     * he may not, or wanted to change something in a way that cannot be.
     *
     * @return what to answer
     */
    RefusedException refused(
            Operation operation, Request request, Optional<Caller> caller, RefusedException refused)
            throws IOException {
        boolean wrongToken =
                refused.status() == RefusedException.UNAUTHORIZED
                        && refused.fields().containsValue(Door.INVALID_TOKEN);
        if (wrongToken && !attempts.wrong(request.from())) {
            return new RefusedException(
                    RefusedException.TOO_MANY,
                    "Too many wrong tokens came from this address.",
                    "Stop the program that goes on with an old token.",
                    Map.of("Retry-After", RETRY_AFTER_S));
        }
        boolean excess =
                refused.status() == RefusedException.FORBIDDEN || operation.note() != Note.NEVER;
        if (wrongToken || (excess && caller.isPresent() && excesses.wrong(caller.get().name()))) {
            note(author(request, caller), what(request), "refused: " + refused.reason());
        }
        return refused;
    }

    /** Notes what another site's page had a browser send, as long as it is not too much. */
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
