package io.aplomb.databases.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A secret that the servers of a replica set know too, so that it cannot change alone. Immutable.
 *
 * @param name the name of the secret
 * @param database present if it is the password of that database's owner
 */
public record Credential(
        String name, Kind kind, String set, Engine engine, Optional<OwnedDatabase> database) {
    /** The purposes of a credential. */
    public enum Kind {
        /** The password of a database's owner. */
        OWNER,
        /** The owner's previous password, during a change. */
        PREVIOUS,
        /** The password with which replicas log in. */
        REPLICATION,
        /** The key and the certificate with which Galera's members recognize each other. */
        GROUP_KEY,
        /** The servers' keys for TLS. Each is a file on its node, so no secret has this name. */
        SERVER_KEYS
    }

    /** Returns the credentials of a set among the names of a cluster's secrets. */
    public static List<Credential> all(Settings settings, Set<String> secrets) {
        List<Credential> all = new ArrayList<>();
        for (OwnedDatabase each : OwnedDatabase.all(settings, secrets)) {
            all.add(of(each.secret(), Kind.OWNER, settings, Optional.of(each)));
            all.add(of(each.previousSecret(), Kind.PREVIOUS, settings, Optional.of(each)));
        }
        all.add(of(settings.loginSecret(), Kind.REPLICATION, settings, Optional.empty()));
        if (settings.engine().isGroup()) {
            all.add(of(settings.replicationSecret(), Kind.GROUP_KEY, settings, Optional.empty()));
        }
        all.removeIf(each -> !secrets.contains(each.name));
        String keys = "db-" + settings.name() + "-tls";
        if (!secrets.contains(keys) && settings.engine().isSql()) {
            all.add(of(keys, Kind.SERVER_KEYS, settings, Optional.empty()));
        }
        return all;
    }

    private static Credential of(
            String name, Kind kind, Settings settings, Optional<OwnedDatabase> database) {
        return new Credential(name, kind, settings.name(), settings.engine(), database);
    }

    /** Returns what the secret is, as the rest of a sentence. */
    public String description() {
        String user = database.map(OwnedDatabase::user).orElse("");
        return switch (kind) {
            case OWNER -> "the password of the database user " + user;
            case PREVIOUS -> "the previous password of the database user " + user;
            case REPLICATION -> "the replication password of the set " + set;
            case SERVER_KEYS -> "the name of the TLS keys of the set " + set;
            case GROUP_KEY -> "the key of the Galera cluster " + set;
        };
    }

    /** Returns the command that changes it. */
    public String command() {
        return "aplomb secret rotate " + database.map(OwnedDatabase::secret).orElse(name);
    }
}
