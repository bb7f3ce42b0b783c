package io.aplomb.balancer.expr.value;

import io.aplomb.base.BundledService;
import io.aplomb.base.regex.RegexEngine;
import io.aplomb.base.regex.RegexEngine.LimitException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Compiler of {@link CompiledRegex}, and searches that treat the match limit as HAProxy and nginx
 * do. Thread-safe.
 */
public final class Regexes {
    private static final @Nullable RegexEngine PCRE =
            BundledService.of(RegexEngine.class).filter(RegexEngine::isAvailable).orElse(null);

    private static final ScopedValue<Boolean> FAILING_REQUESTS = ScopedValue.newInstance();
    private static final ThreadLocal<Boolean> REQUEST_FAILED = ThreadLocal.withInitial(() -> false);
    private static final ThreadLocal<Consumer<String>> LIMIT_LISTENER =
            ThreadLocal.withInitial(() -> _ -> {});

    /** Spares each request the thread-local lookup until a limit has been reached. */
    private static volatile boolean anyRequestFailed;

    private Regexes() {}

    /**
     * Compiles an expression.
     *
     * @throws PatternSyntaxException if the expression is invalid; the message is meant for the
     *     operator
     */
    public static CompiledRegex compile(String regex, boolean ignoreCase) {
        return new CompiledRegex(regex, ignoreCase, FAILING_REQUESTS.isBound(), PCRE);
    }

    /** Returns whether this computer has PCRE2, without which lookarounds do not compile. */
    public static boolean hasPcre() {
        return PCRE != null;
    }

    /**
     * Runs a compilation whose expressions fail the request when they reach the match limit, as in
     * nginx. See {@link #takeRequestFailure}.
     */
    public static <T> T failingRequests(Supplier<T> compilation) {
        return ScopedValue.where(FAILING_REQUESTS, true).call(compilation::get);
    }

    /** Returns whether a search on this thread has failed its request since the last call. */
    public static boolean takeRequestFailure() {
        if (!anyRequestFailed || !REQUEST_FAILED.get()) {
            return false;
        }
        REQUEST_FAILED.set(false);
        return true;
    }

    /**
     * Sets the listener that receives the expression whenever a search on the calling thread
     * reaches the match limit.
     */
    public static void onLimit(Consumer<String> listener) {
        LIMIT_LISTENER.set(listener);
    }

    static void reportLimit(String regex) {
        LIMIT_LISTENER.get().accept(regex);
    }

    /**
     * Returns the first match, or null if there is none. As in HAProxy, a search that reaches the
     * match limit counts as no match.
     */
    public static @Nullable RegexMatch search(CompiledRegex regex, String text) {
        try {
            return regex.find(text);
        } catch (LimitException _) {
            noteFailure(regex);
            return null;
        }
    }

    /** Continues a {@link #search}. Returns null if there is no further match. */
    public static @Nullable RegexMatch searchNext(RegexMatch previous) {
        try {
            return previous.next();
        } catch (LimitException _) {
            noteFailure(previous.regex());
            return null;
        }
    }

    /** Returns whether {@link #search} finds a match. */
    public static boolean matches(CompiledRegex regex, String text) {
        return search(regex, text) != null;
    }

    private static void noteFailure(CompiledRegex regex) {
        if (regex.failsRequest()) {
            REQUEST_FAILED.set(true);
            anyRequestFailed = true;
        }
    }
}
