package io.aplomb.doctor;

import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.List;

/** RPC access to the other machines of the platform. Thread-safe. */
public interface RemoteMachines extends Transport {

    /** Returns the names of all machines except this one. */
    List<String> names() throws IOException;
}
