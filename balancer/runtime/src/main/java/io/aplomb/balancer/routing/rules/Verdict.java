package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.HttpAction;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Reply;
import io.aplomb.balancer.routing.files.FileContent;
import org.jspecify.annotations.Nullable;

/** Result of a set of HTTP rules. The common verdicts are constants. */
public sealed interface Verdict {

    /** Verdicts without parameters. */
    enum Plain implements Verdict {
        /** Continue with the next phase. */
        CONTINUE,
        /** An {@code allow} ended this rule set; continue with the next phase. */
        ALLOW,
        /** Close without a response ({@code http-request reject}). */
        CLOSE,
        /** Drop the connection without notifying the client ({@code silent-drop}). */
        DROP,
        /**
         * A rule is waiting for {@link io.aplomb.balancer.routing.stream.RuleState#pause}. Run the
         * phase again afterwards.
         */
        PAUSE,
        /** A rule found the request malformed; respond with 400. */
        MALFORMED,
        /** An action failed; respond with 500. */
        FAILED;

        @Override
        public boolean continues() {
            return this == CONTINUE || this == ALLOW;
        }
    }

    /** Deny with this response. */
    record Deny(Reply reply) implements Verdict {}

    /** Deny with this response after {@code timeout tarpit}. */
    record Tarpit(Reply reply) implements Verdict {}

    /** Send this locally generated response. */
    record Return(Reply reply) implements Verdict {}

    /** Send a redirect. */
    record Redirect(HttpAction.Redirect redirect, String location) implements Verdict {}

    /** Redirect to a server that clients reach directly ({@code server ... redir}). */
    record ServerRedirect(String location) implements Verdict {}

    /** Request credentials. A null realm means the proxy's name. */
    record Authenticate(@Nullable String realm, Proxy proxy) implements Verdict {}

    /** Respond to {@code monitor-uri} with 200, or 503 on failure, without logging. */
    record Monitor(boolean fail) implements Verdict {}

    /** Hand the request to the statistics page of this proxy. */
    record Statistics(Proxy proxy) implements Verdict {}

    /**
     * Hand the request to the metrics exporter.
     *
     * @param stub whether to return only the statistics of nginx's {@code stub_status}
     */
    record Metrics(boolean stub) implements Verdict {}

    /** Send a file, with the head that is in the response buffer. */
    record File(FileContent content) implements Verdict {}

    /** Serve the response that {@code cache-use} found. */
    record Cached() implements Verdict {}

    /**
     * Wait for the body, then run the same phase again.
     *
     * @param timeMs the maximum wait, after which a request gets 408
     * @param atLeastBytes the amount that suffices, or 0 for the whole body or a full buffer
     */
    record WaitForBody(long timeMs, long atLeastBytes) implements Verdict {}

    /** Returns whether the stream continues with the next phase. */
    default boolean continues() {
        return false;
    }
}
