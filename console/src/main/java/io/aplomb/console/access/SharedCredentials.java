package io.aplomb.console.access;

import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The credentials of a cluster. Each machine has a copy in its {@link TokenStore}, so that a login
 * needs no quorum. Immutable.
 *
 * @param all in order of creation
 * @param adopted the hashes of the tokens that were created outside the cluster, or have been
 *     revoked. None is adopted again, so a machine that still has one as its own cannot undo its
 *     revocation
 */
public record SharedCredentials(List<Credential> all, List<String> adopted) {
    /** Those of a new cluster. */
    public static final SharedCredentials NONE = new SharedCredentials(List.of(), List.of());

    public SharedCredentials {
        all = List.copyOf(all);
        adopted = List.copyOf(adopted);
    }

    /**
     * Returns these credentials with another, or unchanged if its name is taken.
     *
     * @throws IOException if there are too many, or if its key has another name already
     */
    public SharedCredentials with(Credential added) throws IOException {
        if (has(added.name())) {
            return this;
        } else if (all.size() >= Credential.MAX_COUNT) {
            throw new IOException("there are too many tokens and keys; remove some first");
        }
        for (Credential each : all) {
            if (each.isKey() && Objects.equals(each.sshKey(), added.sshKey())) {
                throw new IOException("this key belongs to '%s' already".formatted(each.name()));
            }
        }
        return new SharedCredentials(plus(all, added.sharedAs(added.name())), adopted);
    }

    /** Returns these credentials without the one that has a name, which is never adopted again. */
    public SharedCredentials without(String name) {
        Stream<String> removed =
                all.stream().filter(each -> each.name().equals(name)).map(Credential::hash);
        return new SharedCredentials(
                all.stream().filter(each -> !each.name().equals(name)).toList(),
                Stream.concat(adopted.stream(), removed).distinct().toList());
    }

    /** Returns whether a credential has a name. */
    public boolean has(String name) {
        return all.stream().anyMatch(each -> each.name().equals(name));
    }

    /**
     * Returns these credentials with a machine's own. If a name such as {@code admin} is taken, it
     * becomes {@code admin@MACHINE}.
     */
    public SharedCredentials adopting(List<Credential> stored, String machine) {
        SharedCredentials result = this;
        for (Credential each : notAdopted(stored)) {
            String name = each.name();
            while (result.has(name)) {
                name += "@" + machine;
            }
            result =
                    new SharedCredentials(
                            plus(result.all, each.sharedAs(name)),
                            plus(result.adopted, each.hash()));
        }
        return result;
    }

    /** Returns what replaces a machine's stored credentials. */
    List<Credential> replacing(List<Credential> stored) {
        return Stream.concat(all.stream(), notAdopted(stored).stream()).toList();
    }

    private List<Credential> notAdopted(List<Credential> stored) {
        return stored.stream()
                .filter(each -> !each.shared() && !adopted.contains(each.hash()))
                .toList();
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
