package io.aplomb.daemon.config;

import java.io.IOException;

/** A task that returns a result, or fails with a message for the operator. */
@FunctionalInterface
interface IoTask<T> {
    T run() throws IOException;
}
