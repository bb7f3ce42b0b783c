package io.aplomb.host.rpc;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handlers of a server, by operation. Thread-safe; handlers run concurrently. */
public final class Operations {
    private static final Logger LOG = LoggerFactory.getLogger("aplomb.admin");

    private final Map<String, Handler<Message<String>, Message<String>>> handlers =
            new ConcurrentHashMap<>();

    /** The implementation of an operation. */
    public interface Handler<Q, R> {
        /**
         * Returns the response. May block.
         *
         * @throws IOException to make the call fail with the exception's message
         */
        R handle(Q request) throws IOException;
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

    /** Runs the call in a frame. Every failure becomes a response. */
    Reply answer(Frame frame, List<Integer> descriptors) {
        try {
            Frame.Call call = frame.call();
            var handler = handlers.get(call.operation());
            if (handler == null) {
                DescriptorConnection.closeAll(descriptors);
                throw new IOException(
                        "unknown request '%s'; this process runs another version"
                                .formatted(call.operation()));
            }
            Message<String> response = handler.handle(new Message<>(call.json(), descriptors));
            return new Reply(Frame.of(Frame.Kind.RESULT, response.value()), response.descriptors());
        } catch (IOException failed) {
            return new Reply(
                    Frame.of(Frame.Kind.FAILED, String.valueOf(failed.getMessage())), List.of());
        } catch (RuntimeException bug) {
            LOG.error("a local call failed", bug);
            return new Reply(Frame.of(Frame.Kind.FAILED, "internal error: " + bug), List.of());
        }
    }
}
