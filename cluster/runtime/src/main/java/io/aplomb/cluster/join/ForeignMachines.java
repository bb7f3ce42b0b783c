package io.aplomb.cluster.join;

import java.io.IOException;
import java.util.List;

/**
 * The policy for the machines of another site, which are not members and may use only a few
 * requests. Thread-safe; its methods may block.
 */
public interface ForeignMachines {

    /** The first argument of the requests that {@link #handle} serves. */
    String SERVICE = "site-link";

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
                public boolean mayOpen(String fingerprint, List<String> stream) {
                    return false;
                }

                @Override
                public String handle(String fingerprint, boolean provedToken, List<String> request)
                        throws IOException {
                    throw new IOException("this machine serves no other site");
                }
            };

    /** Returns whether the machine with a certificate may connect. */
    boolean knows(String fingerprint);

    /** Returns whether that machine may open the stream with these arguments. */
    boolean mayOpen(String fingerprint, List<String> stream);

    /**
     * Authorizes and serves a request.
     *
     * @param provedToken whether the machine has proved a token on this connection
     * @throws IOException with a message for the administrator
     */
    String handle(String fingerprint, boolean provedToken, List<String> request) throws IOException;
}
