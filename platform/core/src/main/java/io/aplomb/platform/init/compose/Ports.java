package io.aplomb.platform.init.compose;

import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Section;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conversion of the ports and the health check of the service that serves HTTP. */
record Ports(Service service, Inferred inferred) {
    private static final String HTTP = "80";
    private static final int FIRST_UNPRIVILEGED = 1024;
    private static final String NUMBER = "[1-9][0-9]{0,4}";
    private static final Pattern SHORT_FORM =
            Pattern.compile("(?:(.*):(?=.*:))?(?:([0-9-]*):)?([0-9-]+)(?:/(\\w+))?");

    /** An item of {@code ports}. A part that it lacks is empty. */
    private record Published(
            Element element, String address, String outer, String inner, String protocol) {
        boolean isTcp() {
            return protocol.matches("|tcp") && inner.matches(NUMBER);
        }
    }

    /** The request of a health check. The port is empty if a variable has it. */
    private record Probe(Setting port, String path) {}

    /** Returns whether the file shows that clients connect to the service. */
    static boolean isServer(Service service) {
        return !service.element().items("ports").isEmpty()
                || declared(service).findAny().isPresent();
    }

    void convert() {
        Optional<Probe> probe = probe();
        Optional<Setting> found =
                Stream.of(
                                declared(service),
                                published().stream()
                                        .filter(each ->
                                                each.isTcp()
                                                        && probe.filter(it ->
                                                                        it.port
                                                                                .text()
                                                                                .equals(each.inner))
                                                                .isPresent())
                                        .map(each ->
                                                new Setting(each.inner, each.element.position())),
                                published().stream()
                                        .filter(Published::isTcp)
                                        .filter(each ->
                                                !each.inner.matches(
                                                        "2[125]|2?0?22|2222|8?443|53|465|587"))
                                        .map(each ->
                                                new Setting(each.inner, each.element.position())),
                                probe.map(Probe::port).stream(),
                                service.element().items("expose").stream().map(Element::setting),
                                Stream.ofNullable(service.environment().get("PORT")))
                        .flatMap(each -> each)
                        .filter(each -> each.text().matches(NUMBER))
                        .findFirst();
        String port = found.map(Setting::text).orElse(HTTP);
        if (found.isEmpty()) {
            inferred.note(
                    service.position(),
                    "the file names no port of HTTP; set 'port' unless the image listens on 80 or 8080");
        } else if (Integer.parseInt(port) >= FIRST_UNPRIVILEGED) {
            inferred.application().put("port", port, found.get().position());
        } else if (!port.equals(HTTP)) {
            service.element()
                    .refuse(
                            "a container cannot listen on port " + port,
                            "let it listen on 80, or on a port from 1024");
        }
        declared(service)
                .filter(each -> !each.text().equals(port))
                .forEach(each ->
                        inferred.note(
                                each.position(),
                                "left out: the second port of HTTP, %s; all requests go to %s"
                                        .formatted(each.text(), port)));
        probe.ifPresent(each -> health(each, port));
        published().stream()
                .filter(each -> !each.isTcp() || !each.inner.equals(port))
                .forEach(this::forward);
    }

    /** Returns the ports that the file names for a reverse proxy. */
    private static Stream<Setting> declared(Service service) {
        return Stream.concat(
                service.environment().entrySet().stream()
                        .flatMap(each ->
                                GeneratedValues.port(each.getKey())
                                        .map(each.getValue()::with)
                                        .stream()),
                service
                        .element()
                        .get("labels")
                        .map(Element::pairs)
                        .orElse(Map.of())
                        .entrySet()
                        .stream()
                        .filter(each ->
                                each.getKey()
                                        .text()
                                        .matches(
                                                "traefik\\.http\\..*\\.loadbalancer\\.server\\.port"))
                        .flatMap(each -> each.getValue().map(each.getKey()::with).stream()));
    }

    private List<Published> published() {
        return service.element().items("ports").stream()
                .flatMap(item -> read(item).stream())
                .toList();
    }

    private static Optional<Published> read(Element item) {
        if (item.isMap()) {
            List<String> parts =
                    Stream.of("host_ip", "published", "target", "protocol")
                            .map(key -> item.get(key).map(Element::text).orElse(""))
                            .toList();
            return Optional.of(
                    new Published(item, parts.get(0), parts.get(1), parts.get(2), parts.get(3)));
        }
        Matcher parts = SHORT_FORM.matcher(item.text());
        if (!parts.matches()) {
            item.refuse("this is no port", "write [ADDRESS:][PUBLISHED:]PORT[/PROTOCOL]");
            return Optional.empty();
        }
        return Optional.of(
                new Published(
                        item, group(parts, 1), group(parts, 2), group(parts, 3), group(parts, 4)));
    }

    private void forward(Published port) {
        String reason;
        if (!port.isTcp() || !port.outer.matches(NUMBER)) {
            reason = "the entry forwards only single, fixed ports of TCP";
        } else if (!port.address.matches("|0\\.0\\.0\\.0|\\[?::]?")) {
            reason = "it was published at one address, and the entry would make it public";
        } else if (port.outer.matches("80|443") || port.inner.matches("8?443")) {
            reason = "the entry serves HTTP and HTTPS itself";
        } else if (Integer.parseInt(port.inner) < FIRST_UNPRIVILEGED
                || port.inner.equals(port.outer)
                || port.outer.equals("22")) {
            reason =
                    "the application's port must be from 1024 and differ from the entry's; choose two, and name them in 'entry.tcp'";
        } else {
            inferred.entry()
                    .section("tcp")
                    .put(port.outer, inferred.name() + ":" + port.inner, port.element.position());
            return;
        }
        inferred.note(
                port.element.position(), "left out: the port %s; %s".formatted(port.inner, reason));
    }

    private Optional<Probe> probe() {
        Optional<Element> test = service.element().get("healthcheck", "test");
        if (test.isEmpty()) {
            return Optional.empty();
        }
        String command =
                test.get().items().stream().map(Element::text).collect(Collectors.joining(" "));
        String self =
                "(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|\\[::1]|" + service.hostPattern() + ")";
        String path = "(/[\\w.~%/?=&-]*+)";
        Matcher url =
                Pattern.compile(
                                "(?:http://|(?:curl|wget) (?:-\\S++ ){0,9})"
                                        + self
                                        + "(?::(?:([0-9]{1,5})|(\\$\\{?[\\w:-]+}?)))?"
                                        + path
                                        + "?(?![\\w.$])")
                        .matcher(command);
        Matcher socket =
                Pattern.compile("/dev/tcp/" + self + "/([0-9]{1,5})(?:.{0,200}?GET " + path + ")?")
                        .matcher(command);
        Setting at = new Setting("", test.get().position());
        if (url.find()) {
            return Optional.of(
                    new Probe(
                            at.with(
                                    url.group(2) != null
                                            ? ""
                                            : Objects.requireNonNullElse(url.group(1), HTTP)),
                            group(url, 3)));
        } else if (socket.find()) {
            return Optional.of(new Probe(at.with(socket.group(1)), group(socket, 2)));
        }
        inferred.note(
                at.position(),
                "left out: a health check that requests no page; the balancers request /, unless you set 'health'");
        return Optional.empty();
    }

    private void health(Probe probe, String port) {
        Section application = inferred.application();
        String path = probe.path.isEmpty() ? "/" : probe.path;
        if (probe.port.text().matches("|" + HTTP + "|" + port)) {
            application.put("health", path, probe.port.position());
        } else {
            application.section("health").put("path", path, probe.port.position());
            application.section("health").put("port", probe.port.text(), probe.port.position());
        }
    }

    private static String group(Matcher found, int number) {
        return Objects.requireNonNullElse(found.group(number), "");
    }
}
