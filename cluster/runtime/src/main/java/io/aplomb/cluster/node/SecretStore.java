package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import io.aplomb.cluster.controller.StoredSecret;
import io.aplomb.cluster.pki.SecretCipher;
import io.aplomb.cluster.secret.SecretSource;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The cluster's secrets, as a running node reads and sets them. Thread-safe.
 *
 * @param state the state directory, which has the key
 */
public record SecretStore(ClusterNode node, Path state) {

    /** See {@link SecretSource#value}. */
    public String value(String name) throws IOException {
        return SecretSource.of(node::state, state).value(name);
    }

    /** Encrypts a value, and commits it. */
    public void set(String name, String value, String author)
            throws IOException, InterruptedException {
        String ciphertext = SecretCipher.load(state).encrypt(name, value);
        StoredSecret secret = new StoredSecret(ciphertext, author, System.currentTimeMillis());
        if (ResourceStates.submit(node, new Command.SetSecret(name, secret, null))
                instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }
}
