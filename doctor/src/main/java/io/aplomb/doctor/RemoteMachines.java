package io.aplomb.doctor;

import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.List;

/** RPC access to the other machines of the platform. Thread-safe. */
public interface RemoteMachines extends Transport {

    /** For a platform that consists of one machine. */
    RemoteMachines NONE =
            new RemoteMachines() {
                @Override
                public List<String> names() {
                    return List.of();
                }

                @Override
                public String send(String machine, Call call) throws IOException {
                    throw CallFailedException.unavailable(
                            "this machine is not part of a running cluster");
                }
            };

    /** Returns the names of all machines except this one. */
    List<String> names() throws IOException;
}
