package io.aplomb.console.access;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A token, or a colleague's ssh key, as it is stored. The names of the components are those of
 * {@code tokens.json} and of the cluster's store, so they must not change.
 *
 * @param madeMs the creation time, in epoch milliseconds
 * @param hash identifies it; for a token, the hash of its secret
 * @param sshKey the type and the Base64 of a public key; null for a token
 * @param shared whether it belongs to a cluster, and not only to one machine
 */
public record Credential(
        String name, Role role, long madeMs, String hash, @Nullable String sshKey, boolean shared) {
    /** The rule of {@link #isValidName}, for messages. */
    public static final String NAME_RULE = "at most 64 letters, digits, spaces and . _ @ - '";

    /** Bounded because each request is compared with every credential. */
    static final int MAX_COUNT = 1_000;

    /** Restricted because names appear in logs and URLs. */
    private static final Pattern NAME =
            Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{M}\\p{N} ._@'’-]{0,63}(?<! )");

    /** Returns whether a name follows {@link #NAME_RULE}, and begins with a letter or a digit. */
    public static boolean isValidName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns a new credential for a public key. No token has its hash. */
    public static Credential ofKey(String name, Role role, long madeMs, String sshKey) {
        return new Credential(name, role, madeMs, Secret.hash(Secret.generate()), sshKey, false);
    }

    /** Returns whether it is an ssh key. */
    public boolean isKey() {
        return sshKey != null;
    }

    Credential sharedAs(String sharedName) {
        return new Credential(sharedName, role, madeMs, hash, sshKey, true);
    }
}
