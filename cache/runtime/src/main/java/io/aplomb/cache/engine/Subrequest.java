package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.Fetch;
import io.aplomb.cache.policy.ClientRequest;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The response to a request on behalf of another. Its body is empty until its head is known. */
public final class Subrequest implements BodySource {
    private final CacheClient parent;
    private final HttpHead request;
    private final HttpHead response;
    private final RequestMachine machine;
    private @Nullable BodySource body;
    private @Nullable Runnable reader;
    private boolean failed;
    private @Nullable Fetch failedFetch;

    Subrequest(Cache cache, CacheClient parent, ClientRequest including, HttpHead request) {
        this.parent = parent;
        this.request = request;
        this.response = parent.newHead();
        this.machine = new RequestMachine(cache, new Client(), including.context, including);
    }

    void start(@Nullable Slice slice) {
        machine.restrictTo(slice);
        machine.start();
    }

    /** Runs an action once the head is known or the request has failed, which may be at once. */
    void whenAnswered(Runnable action) {
        if (body != null || failed) {
            action.run();
        } else {
            reader = action;
        }
    }

    boolean isHit() {
        return machine.isHit();
    }

    @Nullable Fetch failedFetch() {
        return failedFetch;
    }

    /** Returns the status of the response, or 0 if it is not known. */
    public int status() {
        return body == null ? 0 : response.status();
    }

    /** Returns the head of the response, which is valid once there is a {@link #status}. */
    public HttpHead head() {
        return response;
    }

    @Override
    public long lengthBytes() {
        return body == null ? -1 : body.lengthBytes();
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        if (body != null) {
            return body.read(onReadable);
        }
        reader = failed ? null : onReadable;
        return null;
    }

    @Override
    public State state() {
        return body != null ? body.state() : failed ? State.FAILED : State.OPEN;
    }

    @Override
    public void close() {
        reader = null;
        failed = true;
        if (body != null) {
            body.close();
        }
        machine.close();
    }

    private void wakeReader() {
        Runnable waiting = reader;
        reader = null;
        if (waiting != null) {
            waiting.run();
        }
    }

    /** Takes the response, and leaves everything else to the parent's client. */
    private final class Client implements CacheClient {
        @Override
        public HttpHead request() {
            return request;
        }

        @Override
        public HttpHead response() {
            return response;
        }

        @Override
        public HttpHead newHead() {
            return parent.newHead();
        }

        @Override
        public Executor loop() {
            return parent.loop();
        }

        @Override
        public Runnable schedule(long delayMs, Runnable task) {
            return parent.schedule(delayMs, task);
        }

        @Override
        public @Nullable BodySource takeRequestBody() {
            return null;
        }

        @Override
        public boolean canFetch() {
            return parent.canFetch();
        }

        @Override
        public Fetch newFetch(HttpHead head) {
            return parent.newFetch(head);
        }

        @Override
        public void servedBy(Fetch fetch) {}

        @Override
        public void interim(HttpHead head) {}

        @Override
        public void respond(BodySource source) {
            body = source;
            wakeReader();
        }

        @Override
        public void forward(@Nullable String backend) {
            fail(null);
        }

        @Override
        public void fail(@Nullable Fetch fetch) {
            failedFetch = fetch;
            failed = true;
            wakeReader();
        }
    }
}
