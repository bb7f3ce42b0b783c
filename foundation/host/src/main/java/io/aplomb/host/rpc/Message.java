package io.aplomb.host.rpc;

import java.util.List;

/** A request or response with file descriptors. The receiver gets copies and must close them. */
public record Message<T>(T value, List<Integer> descriptors) {
    public Message {
        descriptors = List.copyOf(descriptors);
    }

    /** Returns a message without descriptors. */
    public static <T> Message<T> of(T value) {
        return new Message<>(value, List.of());
    }
}
