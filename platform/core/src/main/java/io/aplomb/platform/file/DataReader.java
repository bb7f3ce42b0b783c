package io.aplomb.platform.file;

import io.aplomb.base.yaml.YamlReader;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.ServerParameters;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.SharedFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.snakeyaml.engine.v2.nodes.Node;

/** The reader of a site's database, shared files and backups. Not thread-safe. */
record DataReader(YamlReader yaml, SiteMachines machines) {
    /** The key that says what a part with two servers does while one of them is away. */
    static final String LAST_REPLICA = Option.ON_LAST_REPLICA_LOST.label();

    static boolean blocks(Value root) {
        return root.text(LAST_REPLICA).equals(Optional.of("block"));
    }

    /** Returns whether a recovery site has two database servers. */
    static boolean recoversOnTwo(Value root) {
        return root.get("recovery-site").filter(it -> it.texts("database").size() == 2).isPresent();
    }

    /** Reads the main site's database, whose default name derives from the platform's. */
    Database database(Value value, Value root) {
        String platform = root.text("name").orElse("");
        Engine engine = value.text("engine").flatMap(Engine::of).orElse(Engine.POSTGRESQL);
        List<String> on = machines.placement(value);
        if (on.size() == 1) {
            checkOnlyServer(value, engine);
        }
        for (Option option : Option.values()) {
            Optional.ofNullable(value.children("options").get(option.label()))
                    .ifPresent(given -> check(option, given, engine));
        }
        value.children("settings")
                .forEach((name, given) ->
                        ServerParameters.problem(engine, name, given.text())
                                .ifPresent(problem -> yaml.error(given.at(), problem)));
        boolean movable =
                switch (engine.protocol()) {
                    case POSTGRESQL -> true;
                    case MYSQL, RESP -> false;
                };
        boolean moveSessions = value.flag("move-sessions", movable);
        if (moveSessions && !movable) {
            yaml.error(
                    value.at("move-sessions"),
                    "only PostgreSQL's sessions can be moved",
                    "remove this key");
        }
        Map<String, String> options = new HashMap<>(value.pairs("options"));
        // A recovery site gets the options of the main site.
        boolean hasPair = on.size() == 2 || (on.size() > 2 && recoversOnTwo(root));
        if (hasPair && blocks(root) && Option.ON_LAST_REPLICA_LOST.appliesTo(engine)) {
            options.putIfAbsent(LAST_REPLICA, "block");
        } else if (on.size() == 2 && blocks(root)) {
            yaml.error(
                    root.at(LAST_REPLICA),
                    "Galera on two servers cannot wait for the one that is away",
                    "add a third server, or write 'continue'");
        }
        return new Database(
                engine,
                on,
                value.text("name").orElse(platform.replace('-', '_')),
                value.count("port", engine.defaultPort()),
                value.text("data-directory"),
                value.text("password-secret"),
                withDisposableTables(options, value),
                value.pairs("settings"),
                moveSessions,
                tuning(value));
    }

    private static Map<String, String> withDisposableTables(
            Map<String, String> options, Value value) {
        Map<String, String> all = new HashMap<>(options);
        String key = Option.DISPOSABLE_TABLES.label();
        if (!value.texts(key).isEmpty()) {
            all.put(key, String.join(",", value.texts(key)));
        }
        return all;
    }

    private static Database.Tuning tuning(Value value) {
        if (!value.has("tune")) {
            return Database.Tuning.UNSET;
        }
        return value.flag("tune", false) ? Database.Tuning.ON : Database.Tuning.OFF;
    }

    private void checkOnlyServer(Value value, Engine engine) {
        if (!machines.isOneMachine()) {
            yaml.error(value.at("on"), "a replicated database needs two servers", "add a machine");
        } else if (engine.isGroup()) {
            yaml.error(value.at("engine"), "Galera needs two servers", "use mariadb");
        } else if ("block".equals(value.pairs("options").get(LAST_REPLICA))) {
            yaml.error(
                    value.at("options"),
                    "with one server, on-last-replica-lost=block would accept no write",
                    "remove it");
        }
    }

    private void check(Option option, Value given, Engine engine) {
        option.problem(given.text()).ifPresent(problem -> yaml.error(given.at(), problem));
        if (!option.appliesTo(engine)) {
            yaml.error(
                    given.at(),
                    "'%s' does not apply to %s".formatted(option.label(), engine.label()),
                    "remove it");
        }
    }

    /**
     * Reads the section {@code files}, which an application's {@code shared} implies. Even one
     * machine gets a volume, so that it can later be extended to others.
     */
    Optional<SharedFiles> sharedFiles(Value root) {
        if (root.has("files")) {
            return root.get("files").map(value -> files(value, root));
        }
        return root.children("applications").values().stream()
                .flatMap(application -> application.get("shared").stream())
                .findFirst()
                .map(shared -> files(implied(shared.at()), root));
    }

    private Value implied(Node at) {
        Function<String, Value> scalar = text -> new Value(at, text, List.of(), Map.of(), Set.of());
        Map<String, Value> keys =
                Map.of(
                        "disk", scalar.apply("/srv/bricks"),
                        "root-disk", scalar.apply("true"),
                        "mount", scalar.apply("/srv/shared"));
        return new Value(at, "", List.of(), keys, keys.keySet());
    }

    private SharedFiles files(Value value, Value root) {
        List<String> on =
                value.has("on")
                        ? machines.nodes(value, "on")
                        : machines.placement(value).stream().limit(3).toList();
        checkFileServers(value.at("on"), on);
        if (on.size() == 2 && blocks(root)) {
            yaml.error(
                    root.at(LAST_REPLICA),
                    "shared files on two servers cannot wait for the one that is away",
                    "add a third server; or write 'continue' here, and 'block' in the database's 'options'");
        }
        return new SharedFiles(
                on,
                value.text("mount").orElse(""),
                value.text("disk").orElse(""),
                value.flag("root-disk", false),
                value.text("owner"),
                value.flag("cache", false));
    }

    void checkFileServers(Node at, List<String> on) {
        if ((on.size() == 1 && !machines.isOneMachine()) || on.size() > 3) {
            yaml.error(
                    at,
                    "shared files need two or three servers",
                    "name two and a witness, or three");
        } else if (on.size() == 2 && machines.witness().isEmpty()) {
            yaml.error(
                    at, "two file servers need a third vote", "add 'witness', or a third server");
        }
    }

    Backups backups(Value value) {
        String location = value.text("to").orElse("/");
        if (!location.startsWith("/") && !value.has("credentials")) {
            yaml.error(
                    value.at("to"),
                    "this destination needs credentials",
                    "add 'credentials' with the name of a secret");
        }
        if (value.text("to").filter(to -> to.startsWith("/")).isPresent()
                && value.has("credentials")) {
            yaml.error(value.at("credentials"), "a directory needs no credentials", "remove them");
        }

        return new Backups(
                location,
                value.text("credentials"),
                value.text("every").orElse("1d"),
                value.text("files-every").orElse("5m"),
                value.count("keep", 7),
                value.count("bandwidth", 0));
    }
}
