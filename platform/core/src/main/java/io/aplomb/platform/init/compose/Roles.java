package io.aplomb.platform.init.compose;

import io.aplomb.platform.init.Inferred;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What each service of a file becomes.
 *
 * @param server the one that serves HTTP
 * @param companions the others of its image
 * @param others those that become nothing
 */
record Roles(Service server, List<Service> companions, List<Store> stores, List<Service> others) {
    private static final String PROXIES =
            "traefik|caddy|nginx(-proxy.*|-unprivileged)?|haproxy|acme-companion|certbot|cloudflared|swag";
    private static final String TOOLS =
            "adminer|phpmyadmin|pgadmin4?|watchtower|mailhog|mailpit|mailcatcher|redis-commander|busybox|alpine";
    private static final String OTHER_STORES =
            "mongo(db.*)?|(elastic|open|meili)search|solr|typesense|rabbitmq|kafka|nats|minio|memcached|clickhouse.*"
                    + "|cassandra|couchdb|influxdb|neo4j|qdrant|timescaledb.*|mssql.*|keydb|dragonfly";

    /** Returns the roles, or nothing if no service can be the application. */
    static Optional<Roles> of(List<Service> services) {
        List<Store> stores = services.stream().flatMap(each -> Store.of(each).stream()).toList();
        List<Service> rest = services.stream().filter(each -> Store.of(each).isEmpty()).toList();
        return rest.stream()
                .filter(each -> !each.program().matches(OTHER_STORES))
                .min(
                        Comparator.comparing((Service each) ->
                                        each.program().matches(PROXIES + "|" + TOOLS))
                                .thenComparing(each -> !Ports.isServer(each))
                                .thenComparing(each -> each.element().get("command").isPresent()))
                .map(server ->
                        new Roles(
                                server,
                                rest.stream()
                                        .filter(each ->
                                                !each.name().equals(server.name())
                                                        && each.image().equals(server.image()))
                                        .toList(),
                                stores,
                                rest.stream()
                                        .filter(each -> !each.image().equals(server.image()))
                                        .toList()));
    }

    /** Returns the server and its companions. */
    List<Service> own() {
        return Stream.concat(Stream.of(server), companions.stream()).toList();
    }

    /** Returns whether a companion runs once, and not all the time. */
    boolean runsOnce(Service service) {
        String restart = service.element().get("restart").map(Element::text).orElse("");
        return own().stream()
                        .anyMatch(each ->
                                "service_completed_successfully"
                                        .equals(each.dependencies().get(service.name())))
                || (restart.matches("|no|false|on-failure.*")
                        && service.name()
                                .matches(
                                        "(?i).*(migrat|setup|install|upgrade|seed|(^|[_-])init).*"));
    }

    /** Refuses or names each service that becomes nothing. */
    void account(Inferred inferred) {
        for (Store store : stores) {
            Store first =
                    stores.stream()
                            .filter(each -> each.isValkey() == store.isValkey())
                            .findFirst()
                            .orElseThrow();
            if (!first.service().name().equals(store.service().name())) {
                store.service()
                        .element()
                        .refuse(
                                "an application gets one database server and one Valkey, and %s is the first of this kind"
                                        .formatted(first.service().name()),
                                "let the application use one server, and remove this service");
            }
        }
        for (Service other : others) {
            if (other.program().matches(PROXIES)) {
                inferred.note(
                        other.position(),
                        "left out: %s with its settings; the entry takes its place"
                                .formatted(other.name()));
            } else if (other.program().matches(OTHER_STORES)) {
                other.element()
                        .refuse(
                                "%s is a store that Aplomb does not replicate"
                                        .formatted(other.program()),
                                "run it elsewhere, give the application its address, and remove this service");
            } else if (other.program().matches(TOOLS) && !isNeeded(other)) {
                inferred.note(
                        other.position(),
                        "left out: %s, a tool that the application does not use"
                                .formatted(other.name()));
            } else {
                other.element()
                        .refuse(
                                "%s has another image than %s, and an application has one"
                                        .formatted(other.name(), server.name()),
                                "remove this service, and add it to the platform file as a second application");
            }
        }
    }

    private boolean isNeeded(Service other) {
        Pattern host = Pattern.compile("(^|[/@])" + other.hostPattern() + "($|[:/])");
        return own().stream()
                .anyMatch(each ->
                        each.dependencies().containsKey(other.name())
                                || each.environment().values().stream()
                                        .anyMatch(value -> host.matcher(value.text()).find()));
    }
}
