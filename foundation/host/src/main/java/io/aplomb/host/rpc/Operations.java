package io.aplomb.host.rpc;

import io.aplomb.host.rpc.CallFailedException.Code;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handlers of a server, by operation. Thread-safe; handlers run concurrently. */
public final class Operations {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.admin");

    private final Map<String, Handler<Message<String>, Message<String>>> handlers =
            new ConcurrentHashMap<>();

    private final Map<String, InteractiveHandler<String, String>> interactive =
            new ConcurrentHashMap<>();

    private final Map<String, StreamHandler<String>> streams = new ConcurrentHashMap<>();

    /** The implementation of an operation. */
    public interface Handler<Q, R> {
        /**
         * Returns the response. May block.
         *
         * @throws IOException to make the call fail with the exception's message, and with the code
         *     of a {@link CallFailedException}
         */
        R handle(Q request) throws IOException, InterruptedException;
    }

    /** The implementation of an operation that has no response. See {@link Handler}. */
    public interface VoidHandler<Q> {
        /** Carries out the request. May block. */
        void handle(Q request) throws IOException, InterruptedException;
    }

    /** The implementation of an operation that reports progress or asks questions. */
    public interface InteractiveHandler<Q, R> {
        /** Like {@link Handler#handle}. Its thread is interrupted if the client disconnects. */
        R handle(Q request, Caller caller) throws IOException, InterruptedException;
    }

    /** The server's side of an {@link AdminStream}. */
    public interface StreamHandler<Q> {
        /** Serves the stream, which is closed afterwards. */
        void serve(Q request, InputStream in, OutputStream out) throws IOException;
    }

    private interface Work<R> {
        R run() throws IOException, InterruptedException;
    }

    /** The response frame, and descriptors that the transport sends and then closes. */
    record Reply(Frame frame, List<Integer> descriptors) {}

    /** Adds a handler, and returns this object. */
    public <Q, R> Operations on(Operation<Q, R> operation, Handler<Q, R> handler) {
        return onMessage(
                operation,
                request -> {
                    DescriptorConnection.closeAll(request.descriptors());
                    return Message.of(handler.handle(request.value()));
                });
    }

    /** Adds the handler of an operation that has no response, and returns this object. */
    public <Q> Operations onVoid(Operation<Q, Operation.Empty> operation, VoidHandler<Q> handler) {
        return on(
                operation,
                request -> {
                    handler.handle(request);
                    return Operation.EMPTY;
                });
    }

    /**
     * Adds a handler that uses its client's streams and terminal, and returns this object. Only an
     * {@link AdminServer} serves it, to {@link RpcClient#interactive}; no {@link Transport} does.
     */
    public <Q, R> Operations onInteractive(
            Operation<Q, R> operation, InteractiveHandler<Q, R> handler) {
        interactive.put(
                operation.name(),
                (json, caller) ->
                        Json.write(handler.handle(Json.read(json, operation.request()), caller)));
        return this;
    }

    /**
     * Adds a handler of streams, and returns this object. Only an {@link AdminServer} serves it.
     */
    public <Q> Operations onStream(
            Operation<Q, Operation.Empty> operation, StreamHandler<Q> handler) {
        streams.put(
                operation.name(),
                (json, in, out) -> handler.serve(Json.read(json, operation.request()), in, out));
        return this;
    }

    /**
     * Adds a handler that receives or returns descriptors, and returns this object. The returned
     * descriptors are closed after they are sent. Requires a {@link DescriptorConnection}.
     */
    public <Q, R> Operations onMessage(
            Operation<Q, R> operation, Handler<Message<Q>, Message<R>> handler) {
        handlers.put(
                operation.name(),
                request -> {
                    Q value = Json.read(request.value(), operation.request());
                    Message<R> response =
                            handler.handle(new Message<>(value, request.descriptors()));
                    return new Message<>(Json.write(response.value()), response.descriptors());
                });
        return this;
    }

    /**
     * Runs a call on this thread, and returns the response as JSON.
     *
     * @throws IOException that of the handler, or a {@link CallFailedException}
     */
    public String handle(Call call) throws IOException {
        return handle(call, List.of()).value();
    }

    /** Returns a transport that calls these handlers, whichever machine is named. */
    public Transport local() {
        return (_, call) -> handle(call);
    }

    /** Runs the call in a frame. Every failure becomes a response. */
    Reply answer(Frame frame, List<Integer> descriptors) {
        try {
            Message<String> response = handle(frame.call(), descriptors);
            return new Reply(Frame.of(Frame.Kind.RESULT, response.value()), response.descriptors());
        } catch (IOException failed) {
            return new Reply(Frame.failure(failed), List.of());
        }
    }

    boolean isInteractive(Frame frame) {
        return isAmong(frame, interactive.keySet());
    }

    boolean isStream(Frame frame) {
        return isAmong(frame, streams.keySet());
    }

    private static boolean isAmong(Frame frame, Set<String> names) {
        try {
            return !names.isEmpty() && names.contains(frame.call().operation());
        } catch (IOException _) {
            return false; // answer() reports the invalid frame
        }
    }

    /**
     * Accepts the call in a frame that {@link #isStream}, and serves the rest of its connection.
     */
    void serveStream(Frame frame, InputStream in, OutputStream out) throws IOException {
        Call call = frame.call();
        Frame.of(Frame.Kind.RESULT, Json.write(Operation.EMPTY)).write(out);
        Objects.requireNonNull(streams.get(call.operation())).serve(call.json(), in, out);
    }

    /** Like {@link #answer}, for a frame that {@link #isInteractive}. */
    Frame answerInteractive(Frame frame, Caller caller) {
        try {
            Call call = frame.call();
            var handler = Objects.requireNonNull(interactive.get(call.operation()));
            return Frame.of(
                    Frame.Kind.RESULT, guarded(call, () -> handler.handle(call.json(), caller)));
        } catch (IOException failed) {
            return Frame.failure(failed);
        }
    }

    private Message<String> handle(Call call, List<Integer> descriptors) throws IOException {
        var handler = handlers.get(call.operation());
        if (handler == null) {
            DescriptorConnection.closeAll(descriptors);
            throw CallFailedException.unknownRequest("'" + call.operation() + "'");
        }
        return guarded(call, () -> handler.handle(new Message<>(call.json(), descriptors)));
    }

    private static <R> R guarded(Call call, Work<R> work) throws IOException {
        try {
            return work.run();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CallFailedException(
                    Code.UNAVAILABLE, "the daemon is shutting down", interrupted);
        } catch (RuntimeException | LinkageError | AssertionError bug) {
            LOG.error("the request '{}' failed", call.operation(), bug);
            throw new CallFailedException(Code.FAILED, "internal error: " + bug, bug);
        }
    }
}
