package io.aplomb.databases.admin;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.secret.SecretSource;
import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.databases.client.Login;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.node.SetStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The {@link DatabaseAccess} inside the daemon. Not thread-safe. */
public record LocalDatabaseAccess(LocalDatabaseAdmin admin) implements DatabaseAccess {
    @Override
    public Login login(String name, String database, Use use)
            throws CommandFailure, IOException, InterruptedException {
        ReplicaSet set = set(name);
        ClusterNode node = admin.node();
        String chosen = server(set, use, node.self());
        OwnedDatabase owned = database(set, chosen, database);
        Settings settings = set.settings();
        Login.Server server =
                new Login.Server(
                        chosen,
                        node.state().membership().find(chosen).orElseThrow().addresses().getFirst(),
                        settings.port(),
                        set.epoch(),
                        new Login.Programs(
                                settings.engine(),
                                settings.text(Option.PROGRAM_DIRECTORY)
                                        .replace("{node}", node.self()),
                                settings.text(Option.MAJOR_VERSION)));
        String password = SecretSource.of(node::state, admin.state()).value(owned.secret());
        return new Login(set.name(), server, owned.name(), owned.user(), password);
    }

    /** Returns the set with a name. An empty one means the only set, or the only one with SQL. */
    private ReplicaSet set(String name) throws CommandFailure, InterruptedException {
        if (!name.isEmpty()) {
            return admin.store(name).set();
        }
        List<ReplicaSet> all = new ArrayList<>();
        for (String each : admin.names()) {
            all.add(new SetStore(admin.node(), each).set());
        }
        List<ReplicaSet> withSql =
                all.stream().filter(each -> each.settings().engine().isSql()).toList();
        List<ReplicaSet> candidates = withSql.isEmpty() ? all : withSql;
        if (candidates.size() != 1) {
            throw all.isEmpty()
                    ? CommandFailure.because(
                            "there is no replica set", "  create one: aplomb db create")
                    : CommandFailure.because(
                            "there are several replica sets",
                            "  name one of: " + String.join(", ", admin.names()));
        }
        return candidates.getFirst();
    }

    /** The cluster knows one database of each owner, so a server is asked for the others. */
    private OwnedDatabase database(ReplicaSet set, String server, String name)
            throws CommandFailure, IOException {
        List<OwnedDatabase> known =
                OwnedDatabase.all(set.settings(), admin.node().state().secrets().keySet());
        if (set.settings().engine().isSql()
                && !name.isEmpty()
                && OwnedDatabase.problem(name).isEmpty()
                && known.stream().noneMatch(each -> each.name().equals(name))) {
            for (OwnedDatabase each : known) {
                OwnedDatabase further = new OwnedDatabase(name, each.user(), each.secret());
                if (admin.peers().admits(server, set.name(), further)) {
                    return further;
                }
            }
        }
        return choose(set, known, name);
    }

    /** Chooses among the databases of a set. An empty name means the only one. */
    static OwnedDatabase choose(ReplicaSet set, List<OwnedDatabase> all, String name)
            throws CommandFailure {
        List<String> names = all.stream().map(OwnedDatabase::name).toList();
        if (all.isEmpty()) {
            throw CommandFailure.because(
                    "Aplomb has the password of no database in the set '%s'".formatted(set.name()),
                    "  see: aplomb db add-database --help");
        } else if (name.isEmpty() && all.size() > 1) {
            throw CommandFailure.because(
                    "the set '%s' has several databases".formatted(set.name()),
                    "  add --database with one of: " + String.join(", ", names));
        } else if (!name.isEmpty() && !names.contains(name)) {
            throw CommandFailure.noSuch("database", name, names, "");
        }
        return all.get(name.isEmpty() ? 0 : names.indexOf(name));
    }

    /** Chooses the node whose server is used. Among replicas, this node comes first. */
    static String server(ReplicaSet set, Use use, String self) throws CommandFailure {
        boolean needsReplica = use == Use.READ_ONLY && !set.settings().engine().isSql();
        boolean serves = set.phase() instanceof Phase.Serving;
        if (serves && !needsReplica) {
            return set.primary();
        }
        Optional<String> replica =
                set.replicas().stream()
                        .filter(Member::isAttached)
                        .map(Member::node)
                        .min(Comparator.comparing(node -> !node.equals(self)));
        if (use != Use.WRITE && replica.isPresent()) {
            return replica.get();
        } else if (serves) {
            throw CommandFailure.because(
                    "only a replica of Valkey is read-only, and the set '%s' has none that is attached"
                            .formatted(set.name()),
                    "  leave out --read-only");
        } else if (set.isPassive() && use == Use.WRITE) {
            throw CommandFailure.because(
                    "this site is not the active one, so the set '%s' accepts no writes"
                            .formatted(set.name()),
                    "  run the command at the other site, or read here: aplomb db shell %s --read-only"
                            .formatted(set.name()));
        }
        throw CommandFailure.because(
                "the set '%s' has no primary at this site".formatted(set.name()),
                "  see: aplomb db explain " + set.name());
    }
}
