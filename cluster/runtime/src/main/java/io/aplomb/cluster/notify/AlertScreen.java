package io.aplomb.cluster.notify;

import io.aplomb.cluster.alert.AlertRecord;
import io.aplomb.cluster.controller.ClusterState;

/**
 * The knowledge of which events need no message, because they are planned or are reported in
 * another way. A higher module provides it through the {@link java.util.ServiceLoader}.
 * Thread-safe.
 */
public interface AlertScreen {
    /** Returns whether the recipients that group by cause do not get a record. Does not block. */
    boolean omits(ClusterState state, AlertRecord alert);
}
