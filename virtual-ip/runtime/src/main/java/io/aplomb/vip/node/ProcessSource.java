package io.aplomb.vip.node;

import io.aplomb.linux.netlink.ProcessEvent;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Source of process start and exit events. Not thread-safe. */
interface ProcessSource extends Closeable {

    /** Returns the descriptors to poll. */
    List<Integer> descriptors();

    /** Returns the maximum time to poll before calling {@link #take}, in nanoseconds. */
    long timeoutNs();

    /** Returns the new events, without blocking. */
    List<ProcessEvent> take() throws IOException;

    /** Sets the processes whose exit must be reported. */
    void follow(Set<Integer> pids);

    /** Returns a description for the log. */
    String description();

    @Override
    void close();
}
