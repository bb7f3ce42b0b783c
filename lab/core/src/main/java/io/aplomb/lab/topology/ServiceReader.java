package io.aplomb.lab.topology;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.base.yaml.YamlReader.Entry;
import io.aplomb.lab.topology.MachinePlan.Endpoint;
import io.aplomb.lab.topology.MachinePlan.PublishedPort;
import io.aplomb.lab.topology.MachinePlan.Runs;
import io.aplomb.lab.topology.MachinePlan.ServicePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Parser for the services and published ports of a machine in a topology file. */
final class ServiceReader {
    private static final int MAX_PORT = 65_535;
    private static final int HTTPS = 443;

    private final YamlReader yaml;

    ServiceReader(YamlReader yaml) {
        this.yaml = yaml;
    }

    List<ServicePlan> services(Node node) {
        List<ServicePlan> result = new ArrayList<>();
        for (Entry entry : yaml.entries(node, "'services'").values()) {
            if (!TopologyReader.NAME.matcher(entry.name()).matches()) {
                yaml.error(
                        entry.key(),
                        "'%s' cannot be the name of a service".formatted(entry.name()),
                        "use up to 31 of a-z, 0-9 and -");
            }
            result.add(service(entry));
        }
        return result;
    }

    private ServicePlan service(Entry entry) {
        if (entry.value() instanceof ScalarNode command) {
            return new ServicePlan(entry.name(), command.getValue(), false, Optional.empty());
        }
        Map<String, Entry> fields =
                yaml.fields(entry.value(), "a service", List.of("run", "once", "ready", "only"));
        Entry once = fields.get("once");
        Entry ready = fields.get("ready");
        Entry run = fields.get("run");
        if (run == null) {
            yaml.error(
                    entry.key(), "a service needs 'run'", "write: run: command and its arguments");
        }
        return new ServicePlan(
                entry.name(),
                run == null ? "" : yaml.text(run.value(), "'run'"),
                once != null && parseBoolean(once),
                ready == null ? Optional.empty() : endpoint(ready.value()),
                fields.containsKey("only") ? runs(fields.get("only").value()) : Runs.EVERYWHERE);
    }

    private Runs runs(Node node) {
        return switch (yaml.text(node, "'only'")) {
            case "networks" -> Runs.ON_NETWORKS;
            case "loopback" -> Runs.ON_LOOPBACK;
            case String other -> {
                yaml.error(
                        node,
                        "'%s' is not a kind of lab".formatted(other),
                        "write networks or loopback");
                yield Runs.EVERYWHERE;
            }
        };
    }

    boolean parseBoolean(Entry field) {
        Node node = field.value();
        String text = yaml.text(node, "'" + field.name() + "'");
        if (!text.equals("true") && !text.equals("false")) {
            yaml.error(node, "'%s' is neither true nor false".formatted(text));
        }
        return text.equals("true");
    }

    List<PublishedPort> published(Node node) {
        List<PublishedPort> result = new ArrayList<>();
        for (Entry entry : yaml.entries(node, "'publish'").values()) {
            Optional<Integer> port = port(entry.key(), entry.name());
            Optional<Endpoint> target = endpoint(entry.value());
            if (port.isPresent() && target.isPresent()) {
                result.add(
                        new PublishedPort(port.get(), target.get(), target.get().port() == HTTPS));
            }
        }
        return result;
    }

    private Optional<Endpoint> endpoint(Node node) {
        String text = yaml.text(node, "a port");
        int colon = text.lastIndexOf(':');
        Optional<Integer> port = port(node, text.substring(colon + 1));
        if (colon < 0) {
            return port.map(number -> new Endpoint(Optional.empty(), number));
        }
        IpAddress address = IpAddress.parse(text.substring(0, colon));
        if (address == null) {
            yaml.error(node, "'%s' is not a port".formatted(text), "write 80 or 10.5.1.110:80");
            return Optional.empty();
        }
        return port.map(number -> new Endpoint(Optional.of(address), number));
    }

    private Optional<Integer> port(Node at, String text) {
        if (text.matches("[0-9]{1,5}")) {
            int port = Integer.parseInt(text);
            if (port > 0 && port <= MAX_PORT) {
                return Optional.of(port);
            }
        }
        yaml.error(at, "'%s' is not a port".formatted(text), "write a number from 1 to 65535");
        return Optional.empty();
    }
}
