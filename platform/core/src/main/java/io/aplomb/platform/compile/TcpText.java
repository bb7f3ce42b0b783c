package io.aplomb.platform.compile;

import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The generator of the sections that forward TCP ports of the entry to an application. Their
 * servers take their health from its HTTP servers, and have the names by which a rollout drains
 * them too.
 */
record TcpText(Platform platform, Application application) {
    String sections() {
        return application.tcp().stream().map(this::section).collect(Collectors.joining());
    }

    private String section(Application.TcpPort port) {
        List<String> lines =
                new ArrayList<>(
                        List.of(
                                "mode tcp",
                                "bind "
                                        + (platform.entry().address().v6() ? "[::]:" : ":")
                                        + port.entryPort(),
                                "timeout client 1h",
                                "timeout server 1h"));
        if (platform.entry().ipv6().isPresent() && !platform.entry().address().v6()) {
            lines.add("bind [::]:%d v6only".formatted(port.entryPort()));
        }
        lines.addAll(new ClientRules(platform).tcpLines());
        if (application.single()) {
            lines.add(BalancerText.SINGLE_HOLD);
            lines.add(
                    "%s track %s/%s"
                            .formatted(
                                    BalancerText.singleServer(application, port.instancePort()),
                                    application.name(),
                                    ServedInstance.serverName(
                                            Instance.singleId(application.name()),
                                            application.port())));
        } else {
            lines.addAll(List.of("balance leastconn", "option hold 10s"));
            application.on().forEach(machine -> lines.add(server(machine, port.instancePort())));
        }
        return BalancerText.section(
                "listen %s.tcp-%d".formatted(application.name(), port.entryPort()), lines);
    }

    private String server(String machine, int port) {
        String id = Resources.id(application, machine, application.port());
        return "server %s %s track %s/%s-%d%s"
                .formatted(
                        ServedInstance.serverName(id, application.port()),
                        BalancerText.endpoint(platform.address(machine), port),
                        application.name(),
                        machine,
                        application.port(),
                        application.spare().contains(machine) ? " backup" : "");
    }
}
