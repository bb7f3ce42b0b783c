package io.aplomb.cache.vcl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.ConnectionFacts;
import io.aplomb.balancer.expr.facts.ListenerFacts;
import io.aplomb.cache.ban.Ban;
import io.aplomb.cache.policy.Invalidator;
import io.aplomb.cache.rules.Lifetime;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one run of VCL: a client request, a fetch, or the loading of a program. Confined to
 * one thread.
 */
sealed class Task permits ClientTask, FetchTask {
    static final FieldName X_VARNISH = FieldName.of("X-Varnish");
    static final FieldName X_FORWARDED_PROTO = FieldName.of("X-Forwarded-Proto");

    /** Carries the number of a fetch in the stored head. It is removed before delivery. */
    static final FieldName FETCH_ID = FieldName.of("Aplomb-Fetch-Id");

    /** Carries a status of more than three digits in the same way. */
    static final FieldName LONG_STATUS = FieldName.of("Aplomb-Status");

    /** Distinguishes the random numbers that are drawn while loading. */
    private static final AtomicLong DRAWS = new AtomicLong();

    /** Keeps sums of durations far from overflow: about 3,000 years. */
    private static final long MAX_DURATION_MS = 100_000_000_000_000L;

    final long startMs;
    VclProgram program;

    /** The transaction number. A restart and a retry get a new one. */
    long id;

    /** The built-in subroutine that is running. */
    Hook hook = Hook.INIT;

    /** The timeouts that VCL set; negative for those of the backend. */
    long connectMs = -1;

    long firstByteMs = -1;
    long betweenBytesMs = -1;

    /** The value of {@code now}, which is constant during a built-in subroutine. */
    long nowMs;

    @Nullable Director director;
    @Nullable String identity;
    @Nullable String storage;
    String banError = "";

    /** The arguments of {@code hash_data}, each followed by a NUL. */
    String hashed = "";

    /** The arguments of the last action: a status, a reason or label, and a duration. */
    int actionStatus;

    @Nullable String actionText;
    long actionMs;

    /** The status as VCL set it, which may have five digits. */
    int longStatus;

    /** The request before the program changed it, if the program needs that. */
    @Nullable HttpHead original;

    private @Nullable Map<String, String> cookies;
    private @Nullable StringBuilder body;
    private @Nullable Map<Object, Object> moduleState;

    Task(VclProgram program, long nowMs) {
        this.program = program;
        this.nowMs = nowMs;
        startMs = nowMs;
    }

    static long milliseconds(double seconds) {
        return Math.clamp(Math.round(seconds * 1000), -MAX_DURATION_MS, MAX_DURATION_MS);
    }

    /** Checks a status, of which the last three digits are sent. */
    static int checkedStatus(long status) {
        if (status < 0 || status > 0xFFFF || status % 1000 < 100) {
            throw new VclFailure("illegal status " + status);
        }
        return (int) status;
    }

    /**
     * Returns the reason phrase of a status, with the spelling of RFC 9110 where HAProxy's differs.
     */
    static String reasonOf(int status) {
        return switch (status) {
            case 302 -> "Found";
            case 408 -> "Request Timeout";
            case 416 -> "Range Not Satisfiable";
            case 422 -> "Unprocessable Entity";
            case 417 -> "Expectation Failed";
            case 502 -> "Bad Gateway";
            case 504 -> "Gateway Timeout";
            case 505 -> "HTTP Version Not Supported";
            case 511 -> "Network Authentication Required";
            default ->
                    status == 418 || status > 511 || StatusText.of(status).equals("Other")
                            ? "Unknown HTTP Status"
                            : StatusText.of(status);
        };
    }

    /** Runs a built-in subroutine. An error is reported and has the result {@code FAIL}. */
    final Action run(Hook hook) {
        this.hook = hook;
        SampleContext context = contextOrNull();
        nowMs = context == null ? nowMs : context.wallClockUs() / 1000;
        try {
            return requireNonNull(program.subroutine(hook).run(this));
        } catch (VclFailure failure) {
            actionText = failure.getMessage();
            host().warn(hook.subroutine() + " failed: " + failure.getMessage());
            log(hook.subroutine() + " failed: " + failure.getMessage());
            return Action.FAIL;
        }
    }

    /** Returns null in {@code vcl_init} and {@code vcl_fini}. */
    @Nullable SampleContext contextOrNull() {
        return null;
    }

    // The compiler's scope checks ensure that the following are used in the right kind of task.

    final ClientTask client() {
        return (ClientTask) this;
    }

    final FetchTask fetch() {
        return (FetchTask) this;
    }

    /** Returns {@code req} or {@code bereq}. */
    final HttpHead requestHead() {
        return this instanceof ClientTask client ? client.shared.head : fetch().shared.request;
    }

    /** Returns {@code resp} or {@code beresp}. */
    final HttpHead responseHead() {
        return this instanceof ClientTask client ? client.shared.response : fetch().shared.response;
    }

    final Invalidator cache() {
        return this instanceof ClientTask client ? client.shared.cache : fetch().shared.cache;
    }

    /** Returns the lifetime of {@code obj} or {@code beresp}. */
    final Lifetime lifetime() {
        if (this instanceof ClientTask client) {
            return client.shared.object == null
                    ? requireNonNullElse(
                            client.shared.fetchedLifetime, new Lifetime(nowMs, 0, 0, 0, 0))
                    : client.shared.object.lifetime();
        }
        return fetch().shared.lifetime;
    }

    final ConnectionFacts connection() {
        return requireNonNull(contextOrNull()).clientConnection();
    }

    final String listener() {
        ListenerFacts listener = requireNonNull(contextOrNull()).listener();
        return listener == null ? "" : requireNonNullElse(listener.name(), "");
    }

    /** Records a message for the process's log and for {@code aplomb cache log}. */
    final void log(String message) {
        host().log(message);
        if (contextOrNull() != null) {
            (this instanceof ClientTask client ? client.shared.log : fetch().shared.log)
                    .accept(message);
        }
    }

    final VclHost host() {
        return program.host();
    }

    /** Returns a number from 0 to 1, exclusive. While loading, it is derived from the time. */
    final double random() {
        SampleContext context = contextOrNull();
        return context == null
                ? new SplittableRandom(nowMs + DRAWS.incrementAndGet()).nextDouble()
                : Math.scalb((double) (context.nextRandom() >>> 11), -53);
    }

    /** Returns {@code req.hash}, which has the same value as in Varnish. */
    final byte[] digest() {
        return Strings.sha256(hashed);
    }

    final Map<String, String> cookies() {
        if (cookies == null) {
            cookies = new LinkedHashMap<>();
        }
        return cookies;
    }

    /** Returns what modules keep for the duration of this task, by the object that it concerns. */
    final Map<Object, Object> moduleState() {
        if (moduleState == null) {
            moduleState = new HashMap<>();
        }
        return moduleState;
    }

    final long status(HttpHead head) {
        return longStatus % 1000 == head.status() ? longStatus : head.status();
    }

    final void setStatus(long status) {
        longStatus = checkedStatus(status);
        responseHead().setStatus(longStatus % 1000, reasonOf(longStatus % 1000));
    }

    /**
     * Returns the reason of {@code synth} or {@code error}, which defaults to that of the status.
     */
    final String actionReason() {
        boolean valid =
                actionText != null && actionText.chars().noneMatch(c -> c < ' ' || c == 0x7F);
        return valid ? requireNonNull(actionText) : reasonOf(actionStatus % 1000);
    }

    final void setBody(String text, boolean append) {
        if (body == null || !append) {
            body = new StringBuilder();
        }
        Strings.checkLength(body.append(text));
    }

    /** Returns the synthetic body and forgets it. */
    final byte[] takeBody() {
        byte[] bytes = body == null ? new byte[0] : body.toString().getBytes(ISO_8859_1);
        body = null;
        return bytes;
    }

    /** Adds the fields that every synthetic response has. */
    final void startSynthetic() {
        responseHead()
                .set(
                        FieldName.DATE,
                        HttpDate.imfFixdate(
                                requireNonNull(contextOrNull()).wallClockUs() / 1_000_000));
        responseHead().set(FieldName.SERVER, "Aplomb");
    }

    final boolean ban(String expression) {
        try {
            cache().ban(Ban.parse(expression));
            banError = "";
            return true;
        } catch (IllegalArgumentException malformed) {
            banError = String.valueOf(malformed.getMessage());
            host().warn("ban refused: " + banError);
            cache().countRefusedBan();
            return false;
        }
    }

    /** Keeps a copy of the request for {@link #rollback}, if the program needs one. */
    final void rememberRequest() {
        if (program.rollsBack()) {
            original = requestHead().copy();
        }
    }

    final void rollback() {
        if (original != null) {
            // The head is edited in place, because it also describes the framing of the body.
            HttpHead head = requestHead();
            while (head.fieldCount() > 0) {
                head.removeAt(head.fieldCount() - 1);
            }
            if (!head.setMethod(original.method())
                    || !head.setTarget(original.target())
                    || !copyFields(original, head)) {
                throw new VclFailure("no room to restore the request");
            }
        }
        cookies = null;
        moduleState = null;
    }

    private static boolean copyFields(HttpHead from, HttpHead to) {
        return IntStream.range(0, from.fieldCount())
                .allMatch(i -> to.add(from.name(i), from.value(i)));
    }
}
