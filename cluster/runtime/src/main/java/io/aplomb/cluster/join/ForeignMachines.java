package io.aplomb.cluster.join;

import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.CallFailedException;
import java.io.IOException;

/**
 * The policy for the machines of another site, which are not members and may use only a few
 * requests. Thread-safe; its methods may block.
 */
public interface ForeignMachines {

    /** The name under which a machine proves a token without becoming a known host. */
    String HOST = "aplomb-foreign-machine";

    /** The policy that admits nobody. */
    ForeignMachines NONE =
            new ForeignMachines() {
                @Override
                public boolean knows(String fingerprint) {
                    return false;
                }

                @Override
                public boolean mayOpen(String fingerprint, Call stream) {
                    return false;
                }

                @Override
                public String handle(String fingerprint, boolean provedToken, Call request)
                        throws IOException {
                    throw CallFailedException.refused("this machine serves no other site");
                }
            };

    /** Returns whether the machine with a certificate may connect. */
    boolean knows(String fingerprint);

    /** Returns whether that machine may open a stream. */
    boolean mayOpen(String fingerprint, Call stream);

    /**
     * Authorizes and serves a request, and returns the response as JSON.
     *
     * @param provedToken whether the machine has proved a token on this connection
     * @throws IOException with a message for the administrator
     */
    String handle(String fingerprint, boolean provedToken, Call request) throws IOException;
}
