package io.aplomb.platform.compile;

import io.aplomb.platform.model.Database;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What an installed or planned haproxy.cfg offers to clients. It is the only record of the entry
 * that an earlier platform file had. Immutable.
 *
 * @param text empty for a machine without the file
 */
public record BalancerFile(String text) {
    /** The name of the ACL with the clients of a staging platform. */
    static final String STAGING_CLIENT = "staging.client";

    private static final Pattern PAGE_CHECK = Pattern.compile("\n +(option httpchk|http-check ).*");

    private static final Pattern DATA_ROUTE =
            Pattern.compile(
                    "bind 127\\.0\\.0\\.1:(\\d{1,5})\n +server primary (\\S+)\\.promoted\\.aplomb:(\\d{1,5})");

    /** Returns whether {@link BalancerText} has routed requests to an application in it. */
    public boolean routes(String application) {
        return text.startsWith(Desired.MARKER) && text.contains("\nbackend " + application + "\n");
    }

    /** Returns whether its checks of an application only connect, and so request no page. */
    public boolean lacksHealthPage(String application) {
        return routes(application) && !PAGE_CHECK.matcher(backend(application)).find();
    }

    /** Returns a copy that {@link #lacksHealthPage}. */
    public BalancerFile withoutHealthPage(String application) {
        return withBackend(application, PAGE_CHECK.matcher(backend(application)).replaceAll(""));
    }

    /** Returns a copy with the health page of another file, if this one lacks it. */
    public BalancerFile withHealthPage(String application, BalancerFile other) {
        if (!lacksHealthPage(application)) {
            return this;
        }
        String lines =
                PAGE_CHECK
                        .matcher(other.backend(application))
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining());
        String next = "\n    default-server ";
        return withBackend(application, backend(application).replace(next, lines + next));
    }

    private String backend(String application) {
        Matcher section =
                Pattern.compile("\nbackend " + Pattern.quote(application) + "(\n .*)++")
                        .matcher(text);
        return routes(application) && section.find() ? section.group() : "";
    }

    private BalancerFile withBackend(String application, String section) {
        return routes(application)
                ? new BalancerFile(text.replace(backend(application), section))
                : this;
    }

    /** Returns the host names of an application, which are {@code *} alone for all names. */
    public List<String> hosts(String application) {
        List<String> tests =
                values(
                        "acl %s-host %s (.+)"
                                .formatted(application, Pattern.quote(RouteRules.HOST)));
        return tests.isEmpty()
                ? List.of("*")
                : tests.stream().map(test -> test.replace("-m end ", "*")).toList();
    }

    /** Returns the prefix of an application's paths, which is empty for all paths. */
    public String path(String application) {
        return values("acl " + application + "-path path (\\S+)").stream().findFirst().orElse("");
    }

    /** Returns the ports on which it listens, other than those of a loopback address. */
    public List<Integer> ports() {
        return values("bind\\s+(?!127\\.|localhost:|\\[?::1]?:)\\S*:(\\d{1,5})\\b").stream()
                .map(Integer::valueOf)
                .toList();
    }

    /** Returns whether it answers only the clients of a staging platform. */
    public boolean limitsClients() {
        return text.contains(" unless " + STAGING_CLIENT + "\n");
    }

    /** Returns whether it listens on all IPv6 addresses. */
    public boolean hasIpv6() {
        return !values("bind\\s+(\\[::]|::):\\d").isEmpty();
    }

    /**
     * Returns the time in which another balancer or the DNS follows a change of the health page, if
     * that page fails while the machine is in standby.
     */
    public Optional<Duration> checkDelay() {
        return values(Pattern.quote(ProviderRules.STANDBY) + "(\\d{1,4})").stream()
                .map(seconds -> Duration.ofSeconds(Integer.parseInt(seconds)))
                .findFirst();
    }

    /** A port of the loopback address that leads to a port of a replica set's primary. */
    public record DataRoute(int localPort, String set, int port) {}

    /** Returns the routes that a program uses. One without variables may use the database. */
    public List<DataRoute> dataRoutes(Definition program) {
        String variables =
                program.parameters()
                        .getOrDefault("environment", "DATABASE_PORT=" + Database.LOCAL_PORT);
        return DATA_ROUTE
                .matcher(text)
                .results()
                .map(each ->
                        new DataRoute(
                                Integer.parseInt(each.group(1)),
                                each.group(2),
                                Integer.parseInt(each.group(3))))
                .filter(each -> variables.contains("_PORT=" + each.localPort()))
                .toList();
    }

    /** Returns the directory of the ACME authority, if it orders a certificate. */
    public Optional<String> authority() {
        return values("directory\\s+(https://\\S+)").stream().findFirst();
    }

    /** Returns the names of the certificates that it orders, in lower case. */
    public List<String> domains() {
        return values("load\\s.*\\sdomains\\s+\"?([^\\s\"]+)").stream()
                .flatMap(Pattern.compile(",")::splitAsStream)
                .map(each -> each.toLowerCase(Locale.ROOT))
                .toList();
    }

    private List<String> values(String directive) {
        return Pattern.compile("^[ \\t]*" + directive, Pattern.MULTILINE)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
