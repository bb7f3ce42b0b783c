package io.aplomb.platform.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.haproxy.compile.FileResolver;
import io.aplomb.balancer.haproxy.compile.HaproxyConfig;
import io.aplomb.balancer.haproxy.compile.LoadOptions;
import io.aplomb.balancer.haproxy.syntax.ConfigSource;
import io.aplomb.base.Diagnostic;
import io.aplomb.base.Diagnostics;
import io.aplomb.cluster.cib.CibReader;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import io.aplomb.doctor.check.CheckRunner;
import io.aplomb.doctor.facts.ClusterFile;
import io.aplomb.doctor.facts.Configurations;
import io.aplomb.doctor.facts.ProxyFile;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.LocalFiles;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.PlatformFile;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Plan;
import io.aplomb.testkit.GoldenFiles;
import io.aplomb.testkit.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compiles the examples and a template, compares the output of {@code plan --show} with recorded
 * files, and has the load balancer and the cluster parse it.
 */
class ExamplesTest {
    private static final Path EXAMPLES = ProjectDirectory.root().resolve("examples/platforms");
    private static final Path RECORDED =
            ProjectDirectory.root().resolve("platform/runtime/src/test/resources/plans");
    private static final List<String> APPLICATIONS = List.of("wagtail", "wordpress", "gitea");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "portal/platform",
                "tp5/platform",
                "wagtail/platform",
                "redmine/platform",
                "wordpress/platform",
                "gitea/platform",
                "module16/platform",
                "module16/pacemaker",
                "progres/platform"
            })
    void example_compilesAsRecorded(String name) throws IOException {
        check(name.replace('/', '-'), Files.readString(EXAMPLES.resolve(name + ".yaml")));
    }

    /** A recovery site is left out, because it may have one instance, as the doctor then says. */
    @ParameterizedTest
    @MethodSource("platformFiles")
    void example_givesTheDoctorNothingToReport(Path file) throws IOException {
        Platform site = read(Files.readString(file)).main();
        Desired desired = compile(site);
        List<String> voters =
                Stream.concat(site.nodes().stream(), site.witness().stream()).toList();
        ClusterFile cluster =
                new ClusterFile("cluster", voters, parseResources(desired), List.of());

        for (String machine : site.nodes()) {
            String text = desired.file(machine, Desired.HAPROXY);
            List<ProxyFile> proxies = text.isEmpty() ? List.of() : List.of(parseBalancer(text));
            Configurations all =
                    new Configurations(proxies, List.of(), List.of(cluster), List.of(), List.of());
            assertThat(CheckRunner.of(all, OffsetDateTime.parse("2027-01-01T00:00Z"), false))
                    .as(machine)
                    .isEmpty();
        }
    }

    static List<Path> platformFiles() throws IOException {
        try (Stream<Path> files = Files.walk(EXAMPLES, 2)) {
            return Stream.concat(
                            files.filter(file -> file.toString().endsWith(".yaml")).sorted(),
                            Stream.of(EXAMPLES.resolveSibling("progres/platform.yaml")))
                    .toList();
        }
    }

    @Test
    void fullTemplate_compilesAsRecorded() throws IOException {
        check("template-full", InitCommand.template("full"));
        check("template-one", InitCommand.template("one"));
    }

    @Test
    void ownVclHostsIpv6AndGalera_compileAsRecorded() throws IOException {
        check(
                "variants",
                """
                name: variants
                machines: {a: "2001:db8::1", b: "2001:db8::2", w: "2001:db8::3"}
                witness: w
                timing: relaxed
                entry: {address: "2001:db8::100/64", vcl: own.vcl}
                applications:
                  api: {on: [a, b], command: ./api --name "it's", host: api.example.org, path: /v1/, session-cookie: sid, eject: false}
                  admin: {on: a, agent: "ocf:heartbeat:nginx", files: conf, parameters: {configfile: "${RELEASE}/n.conf"}, port: 81, path: /v1/admin}
                database: {engine: galera, on: [a, b], options: {max-lag: 3}}
                backups: {to: /mnt/backups}
                alerts: {webhook: "https://hooks.example.org/a?b=c"}
                """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    entry-move | {address: 203.0.113.7, move: "TOKEN={secret:provider} ./move $MACHINE"}
                    entry-external | {external: true}
                    entry-proxied | {external: true, ipv6: any, trusted-proxies: 10.0.0.0/8, limits: {connections: 0, min-body-rate: 0}, tls: {certificate: /site.pem}, vcl: own.vcl}
                    """)
    void entryOfRentedMachines_compilesAsRecorded(String name, String entry) throws IOException {
        check(
                name,
                """
                name: rented
                machines: {a: 192.0.2.1, b: 198.51.100.2}
                entry: %s
                applications:
                  web: {on: [a, b], service: web}
                """
                        .formatted(entry));
    }

    @Test
    void program_awaitsTheRoutesOfItsOwnData() {
        Desired desired =
                compile(
                        read("""
                        name: routes
                        machines: {a: 192.0.2.1}
                        entry: {address: 192.0.2.100}
                        applications:
                          shop: {on: a, command: ./shop}
                          blog: {on: a, command: ./blog, path: /blog}
                        database: {engine: postgresql, on: a}
                        valkey: {on: a}
                        """)
                                .main());
        BalancerFile file = new BalancerFile(desired.file("a", Desired.HAPROXY));

        assertThat(desired.instances())
                .hasSize(2)
                .allSatisfy(instance ->
                        assertThat(file.dataRoutes(instance.definition()))
                                .extracting(BalancerFile.DataRoute::set)
                                .containsExactly("database", "valkey-" + instance.application()));
    }

    @Test
    void requestKeys_compileAsRecorded() throws IOException {
        check(
                "requests",
                """
                name: requests
                machines: {a: 192.0.2.1, b: 192.0.2.2}
                entry: {address: 192.0.2.100, tls: {acme: a@example.org}}
                applications:
                  login:
                    on: [a, b]
                    command: ./login
                    host: [login.example, id.example]
                    health: {path: /ready, port: 9000, interval: 10s}
                    restrict: {/admin: 198.51.100.0/24}
                    environment: {BIND: "${MACHINE_ADDRESS}"}
                  shop:
                    on: a
                    php: /srv/shop
                    port: 8081
                    host: shop.example
                    redirects: {www.shop.example: shop.example, /help: "https://help.example/?a=b"}
                    timeout: 10m
                    max-body: 2G
                    static: {/assets: /srv/assets}
                    static-max-age: 7d
                """);
    }

    @Test
    void singleTcpAndSeveralDatabases_compileAsRecorded() throws IOException {
        Path file = ProjectDirectory.root().resolve("tests/soak/platform/growth/platform.yaml");
        check("growth", Files.readString(file));
        example_givesTheDoctorNothingToReport(file);
    }

    @Test
    void ownHaproxy_isKeptAndGetsTheRouteToTheDatabase() throws IOException {
        Platform site =
                read(InitCommand.template("small").replaceFirst("tls: .*", "haproxy: own.cfg"))
                        .main();

        String text = compile(site).file("node1", Desired.HAPROXY);

        assertThat(text)
                .startsWith("# own.cfg\n")
                .contains("listen database")
                .doesNotContain("frontend entry");
    }

    @Test
    void copyOfTheGeneratedHaproxy_getsNoSecondRoute() throws IOException {
        String small = InitCommand.template("small");
        Desired generated = compile(read(small).main());
        Platform site = read(small.replaceFirst("tls: .*", "haproxy: own.cfg")).main();

        Desired own = compile(site, generated.file("node1", Desired.HAPROXY));

        parseBalancer(own.file("node1", Desired.HAPROXY));
    }

    @Test
    void examples_areAsShortAsPromised() throws IOException {
        assertThat(Files.readAllLines(EXAMPLES.resolve("portal/platform.yaml")))
                .hasSizeLessThanOrEqualTo(14);
        for (String name : APPLICATIONS) {
            assertThat(Files.readAllLines(EXAMPLES.resolve(name + "/platform.yaml")))
                    .hasSizeLessThanOrEqualTo(30);
        }
        assertThat(Files.readAllLines(EXAMPLES.resolve("progres/platform.yaml")))
                .hasSizeLessThanOrEqualTo(50);
    }

    @ParameterizedTest
    @ValueSource(strings = {"celery", "gitea", "redmine", "wagtail"})
    void example_withTheLinesOfTheReadme_leavesNothingOut(String name) throws IOException {
        String example = Files.readString(EXAMPLES.resolve(name + "/platform.yaml"));
        String text =
                example.replaceFirst("(?m)^entry: .*\n", "")
                        + blocks("examples/platforms/README.md").getFirst();
        Diagnostics diagnostics = new Diagnostics();

        assertThat(
                        PlatformReader.read(
                                "platform.yaml",
                                text,
                                _ -> true,
                                _ -> Optional.empty(),
                                diagnostics))
                .as(diagnostics.render())
                .hasValueSatisfying(parsed -> assertThat(parsed.omissions()).isEmpty());
    }

    @Test
    void guides_showTheExamples() throws IOException {
        List<String> english = blocks("docs/getting-started/platform.md");

        assertThat(english).contains(Files.readString(EXAMPLES.resolve("portal/platform.yaml")));
        for (String name : APPLICATIONS) {
            String guide = name.equals("wagtail") ? "applications" : "application-examples";
            assertThat(blocks("docs/guides/" + guide + ".md"))
                    .contains(Files.readString(EXAMPLES.resolve(name + "/platform.yaml")));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "plateforme, getting-started/platform",
        "exploitation, guides/operations",
        "maintenance, guides/maintenance",
        "mises-a-niveau, guides/upgrades",
        "reconstruction, guides/rebuild",
        "retrait-de-site, guides/removing-a-site",
        "serveur-existant, guides/existing-server",
        "bases-de-donnees, guides/databases"
    })
    void frenchPage_hasTheExamplesOfTheEnglishOne(String french, String english)
            throws IOException {
        assertThat(blocks("docs/fr/" + french + ".md"))
                .isEqualTo(blocks("docs/" + english + ".md"));
    }

    @Test
    void frenchExercises_areAmongTheEnglishOnes() throws IOException {
        assertThat(blocks("docs/guides/exercises.md"))
                .containsSubsequence(blocks("docs/fr/exercices.md"));
    }

    /** Each block replaces the section of the same name in the tutorial's file. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "entry",
                "databases",
                "valkey",
                "storage",
                "backups",
                "alerts",
                "network",
                "sites",
                "maintenance"
            })
    void sectionsOfAGuide_compile(String guide) throws IOException {
        String portal = Files.readString(EXAMPLES.resolve("portal/platform.yaml"));
        List<String> sections = blocks("docs/guides/" + guide + ".md", "yaml");
        assertThat(sections).isNotEmpty();
        for (String section : sections) {
            String key = section.substring(0, section.indexOf(':'));
            String others = portal.replaceFirst("(?m)^" + key + ":.*\n( .*\n)*", "");
            assertThat(plan(others + section)).contains("Changes to portal");
        }
    }

    @Test
    void tutorial_showsThePlanOfItsFirstFile() throws IOException {
        List<String> blocks = blocks("docs/getting-started/platform.md");

        assertThat(plan(blocks.get(0)))
                .containsSubsequence(
                        blocks.get(1).lines().skip(1).filter(line -> !line.equals("...")).toList());
    }

    @Test
    void readme_showsTheFileThatWordPressTestDeploys() throws IOException {
        assertThat(blocks("README.md"))
                .contains(Files.readString(EXAMPLES.resolve("wordpress/platform.yaml")));
    }

    private static List<String> blocks(String page) throws IOException {
        return blocks(page, "yaml|sh|console");
    }

    private static List<String> blocks(String page, String languages) throws IOException {
        return Pattern.compile("```(?:" + languages + ")\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(ProjectDirectory.root().resolve(page)))
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    private static PlatformFile read(String yaml) {
        Diagnostics diagnostics = new Diagnostics();
        return PlatformReader.read("platform.yaml", yaml, _ -> true, diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.render()));
    }

    private static Desired compile(Platform site) {
        return compile(site, "# own.cfg");
    }

    private static Desired compile(Platform site, String haproxy) {
        Set<Artifact> artifacts = new HashSet<>();
        for (Application each : site.applications()) {
            for (String path : each.program().localPaths()) {
                artifacts.add(
                        new Artifact(
                                path,
                                each.account().name(),
                                "DIGEST",
                                path.replaceFirst(".*/", ""),
                                !path.matches(".*[.][wt]ar")));
            }
        }
        site.entry()
                .moveScript()
                .ifPresent(
                        path -> artifacts.add(new Artifact(path, "root", "DIGEST", "move", false)));
        artifacts.add(new Artifact(Artifact.PLATFORM_FILE, "root", "DIGEST", "platform", false));
        return Desired.of(
                site,
                new LocalFiles(
                        artifacts,
                        Map.of(
                                "own.vcl",
                                "vcl 4.1;",
                                "own.cfg",
                                haproxy,
                                LocalFiles.inputsOf("web"),
                                "DIGEST")));
    }

    /** Returns the output of {@code plan --show}, after parsing the generated configurations. */
    private static String plan(String yaml) {
        StringBuilder text = new StringBuilder();
        for (Platform site : read(yaml).sites()) {
            Desired desired = compile(site);
            text.append(
                    PlanText.of(
                            site,
                            Plan.of(desired, Observed.nothing(""), false),
                            Optional.of(desired)));
            site.nodes().stream()
                    .map(each -> desired.file(each, Desired.HAPROXY))
                    .filter(each -> !each.isEmpty())
                    .distinct()
                    .forEach(ExamplesTest::parseBalancer);
            parseResources(desired);
        }
        return text.toString();
    }

    private static void check(String name, String yaml) throws IOException {
        String text = plan(yaml);
        Path recorded = RECORDED.resolve(name + ".txt");
        if (GoldenFiles.isRecording()) {
            Files.writeString(recorded, text);
        }
        assertThat(text).isEqualTo(Files.readString(recorded));
    }

    private static ProxyFile parseBalancer(String text) {
        FileResolver files =
                new FileResolver() {
                    @Override
                    public Kind kind(String path) {
                        return path.contains("acme") ? Kind.ABSENT : Kind.FILE;
                    }

                    @Override
                    public Content read(String path) {
                        return new Content.Unreadable("the test has no files");
                    }
                };
        var result =
                HaproxyConfig.load(
                        List.of(new ConfigSource("haproxy.cfg", text)),
                        Map.of(),
                        files,
                        LoadOptions.forHost("lb"));
        assertThat(result.diagnostics()).map(Diagnostic::render).isEmpty();
        return new ProxyFile(
                List.of("haproxy.cfg"), ProxyFile.Language.HAPROXY, result.config(), List.of());
    }

    /** The definitions must also come back unchanged, or every run of apply would replace them. */
    private static Element parseResources(Desired desired) {
        String empty =
                """
                <cib validate-with="pacemaker-3.9"><configuration><crm_config/><nodes/>
                <resources><clone id="files-clone"><primitive id="files" class="aplomb" type="Volume">
                <operations><op id="files-monitor" name="monitor" interval="5s"/></operations></primitive></clone></resources>
                <constraints/></configuration><status/></cib>
                """;
        Diagnostics diagnostics = new Diagnostics();
        Element cib = CibReader.read(empty, "cib.xml", diagnostics).orElseThrow();
        List<Definition> all = new ArrayList<>(desired.address().stream().toList());
        desired.instances().forEach(each -> all.add(each.definition()));
        desired.background().forEach(each -> all.add(each.definition()));
        all.addAll(desired.alerts());
        for (Definition each : all) {
            cib = each.installedIn(cib);
        }
        Optional<Element> parsed = CibReader.read(CibWriter.write(cib), "cib.xml", diagnostics);
        assertThat(diagnostics.render()).isEmpty();
        assertThat(all)
                .allMatch(each ->
                        Definition.find(parsed.orElseThrow(), each.id()).equals(Optional.of(each)));
        return cib;
    }
}
