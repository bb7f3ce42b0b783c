package io.aplomb.cluster.agent;

import io.aplomb.api.route.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** In-memory fake of a two-node cluster. */
final class FakeServices implements AgentServices {
    final Map<String, String> attributes = new ConcurrentHashMap<>();
    final Map<String, String> options = new ConcurrentHashMap<>();
    volatile boolean refuses;
    volatile boolean leased = true;

    private static String key(String node, String name, Store store) {
        return node + "/" + store + "/" + name;
    }

    @Override
    public String self() {
        return "alpha";
    }

    @Override
    public List<Node> nodes() {
        return List.of(new Node("beta", 2, false), new Node("alpha", 1, true));
    }

    @Override
    public boolean hasQuorum() {
        return true;
    }

    @Override
    public boolean holdsLease() {
        return leased;
    }

    @Override
    public Optional<String> attribute(String node, String name, Store store)
            throws RequestFailedException {
        if (refuses) {
            throw new RequestFailedException("no quorum");
        }
        return Optional.ofNullable(attributes.get(key(node, name, store)));
    }

    @Override
    public void attribute(
            String node,
            String name,
            @Nullable String value,
            Store store,
            @Nullable String dampening) {
        if (value == null) {
            attributes.remove(key(node, name, store));
        } else {
            attributes.put(key(node, name, store), value);
        }
    }

    @Override
    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    @Override
    public void option(@Nullable String set, String name, @Nullable String value) {
        if (value == null) {
            options.remove(name);
        } else {
            options.put(name, value);
        }
    }

    @Override
    public List<Location> locations(String resource) {
        return resource.equals("db")
                ? List.of(new Location("alpha", true), new Location("beta", false))
                : List.of();
    }

    @Override
    public Optional<String> parameter(String resource, String name) {
        return resource.equals("vip") && name.equals("ip")
                ? Optional.of("192.0.2.1")
                : Optional.empty();
    }

    @Override
    public List<Route> routes() {
        return List.of(new Route("db", Route.Role.PROMOTED, "192.0.2.1", 7));
    }
}
