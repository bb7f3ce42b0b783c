package io.aplomb.platform.init.compose;

import io.aplomb.platform.init.Inferred;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A service that becomes the platform's database or its Valkey. */
record Store(Service service, Kind kind) {
    /** The engines, with the names of their images. */
    enum Kind {
        POSTGRESQL("postgresql", "postgres(ql)?|postgis|pgvector|pgautoupgrade", 5432),
        MARIADB("mariadb", "mariadb", 3306),
        MYSQL("mysql", "mysql(-server)?|percona(-server)?", 3306),
        VALKEY("valkey", "redis|valkey", 6379);

        private final String engine;
        private final String images;
        private final int port;

        Kind(String engine, String images, int port) {
            this.engine = engine;
            this.images = images;
            this.port = port;
        }
    }

    /** The variables with which the images create the database and its owner. */
    private static final String LOGIN_VARIABLE =
            "(POSTGRES(QL)?|MYSQL|MARIADB|REDIS|VALKEY)_(USER(NAME)?|(ROOT_)?PASSWORD|DB|DATABASE|PORT)(_FILE)?"
                    + "|PGDATA|PGUSER|.*ALLOW_EMPTY_.*PASSWORD|.*RANDOM_ROOT_PASSWORD";

    static Optional<Store> of(Service service) {
        return Stream.of(Kind.values())
                .filter(kind -> service.program().matches(kind.images))
                .findFirst()
                .map(kind -> new Store(service, kind));
    }

    boolean isValkey() {
        return kind == Kind.VALKEY;
    }

    String port() {
        return Integer.toString(kind.port);
    }

    String user() {
        return service.variable(
                        "POSTGRES_USER", "POSTGRESQL_USERNAME", "MARIADB_USER", "MYSQL_USER")
                .orElse(kind == Kind.POSTGRESQL ? "postgres" : "root");
    }

    String database() {
        return service.variable(
                        "POSTGRES_DB", "POSTGRESQL_DATABASE", "MARIADB_DATABASE", "MYSQL_DATABASE")
                .orElse(kind == Kind.POSTGRESQL ? user() : "");
    }

    /** Returns the passwords of its accounts, as texts or as marks. */
    List<String> passwords() {
        return service.environment().entrySet().stream()
                .filter(each -> each.getKey().matches("[A-Z]+_(ROOT_)?PASSWORD"))
                .map(each -> each.getValue().text())
                .toList();
    }

    /** Adds the server to the platform, and names what differs from the service. */
    void addTo(Inferred inferred) {
        if (isValkey()) {
            inferred.valkey(service.position());
        } else {
            inferred.database(kind.engine, service.position());
        }
        inferred.note(
                service.position(),
                "%s becomes the platform's %s, in the version that the machines have; it begins empty%s"
                        .formatted(service.name(), kind.engine, remark()));
        if (service.program().matches("postgis|pgvector")) {
            inferred.application()
                    .add(
                            "extensions",
                            service.program().replace("pgvector", "vector"),
                            service.position());
        }
        if (service.program().equals("pgvector")) {
            inferred.note(
                    service.position(),
                    "name the package of pgvector in 'packages'; on Debian 13, it is postgresql-17-pgvector");
        }
        service.environment().entrySet().stream()
                .filter(each -> !each.getKey().matches(LOGIN_VARIABLE))
                .forEach(each ->
                        inferred.note(
                                each.getValue().position(),
                                "left out: the server's variable " + each.getKey()));
        leaveOut(
                inferred,
                "command",
                "the server's options; put those that you need into 'settings'");
        leaveOut(
                inferred,
                "ports",
                "the server's published ports; 'network.allow' admits other hosts");
        for (Element volume : service.element().items("volumes")) {
            String target = Mount.read(volume).target();
            if (!target.matches("/(var/lib|bitnami)/.*|/data/?")) {
                inferred.note(
                        volume.position(),
                        "left out: %s; the platform's server reads no such file".formatted(target));
            }
        }
    }

    private String remark() {
        return switch (kind) {
            case POSTGRESQL ->
                    ", and its owner is no superuser, so name any extension in 'extensions'";
            case MYSQL ->
                    ", and Debian has no MySQL, so add Oracle's repository or write 'engine: mariadb'";
            case MARIADB, VALKEY -> "";
        };
    }

    private void leaveOut(Inferred inferred, String key, String what) {
        service.element()
                .get(key)
                .ifPresent(each -> inferred.note(each.position(), "left out: " + what));
    }
}
