package io.aplomb.platform.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Valkey;
import io.aplomb.platform.plan.Plan;
import io.aplomb.platform.plan.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the order of the steps that add, move and remove Valkey. */
class ValkeyPlanTest {
    private static final String FILE =
            """
            name: portal
            machines: {n1: 192.0.2.11, n2: 192.0.2.12, n3: 192.0.2.13}
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [n1], command: ./server}
            database: {engine: postgresql, on: [n1, n2]}
            """;
    private static final String VALKEY = "valkey: {on: [n1, n2]}\n";

    private static List<Platform> sites(String text) {
        Diagnostics diagnostics = new Diagnostics();
        return PlatformReader.read("platform.yaml", text, _ -> true, diagnostics)
                .orElseThrow(() -> new AssertionError(diagnostics.render()))
                .sites();
    }

    private static List<String> steps(String before, String after) {
        return new RunningSite(sites(before).getLast())
                .plan(sites(after).getLast()).steps().stream()
                        .filter(step -> !(step instanceof Step.CompareErrors))
                        .map(ValkeyPlanTest::summary)
                        .toList();
    }

    private static String summary(Step step) {
        return switch (step) {
            case Step.Configure it ->
                    it.text().contains("bind 127.0.0.1:16177") ? "route" : "no route";
            case Step.Replace it ->
                    it.instance()
                                    .toString()
                                    .contains(
                                            "redis://default:{secret:valkey-web-password:url}@127.0.0.1:16177")
                            ? "URL"
                            : "no URL";
            case Step.ConfigureNetwork it ->
                    it.policy().toString().contains("16176") ? "closed" : "open";
            case Step.GenerateSecret it -> it.name();
            default -> step.description();
        };
    }

    @Test
    void route_precedesTheFirstUse_andOutlastsTheLast() {
        assertThat(steps(FILE, FILE + VALKEY))
                .containsExactly(
                        "closed",
                        "valkey-web-password",
                        "set up valkey-web on n1, n2",
                        "route",
                        "URL");
        assertThat(steps(FILE + VALKEY, FILE))
                .containsExactly(
                        "no URL", "no route", "remove valkey-web from the cluster", "open");
    }

    @Test
    void otherMachine_getsItsCopyBeforeTheFormerOneLeaves() {
        assertThat(steps(FILE + VALKEY, FILE + VALKEY.replace("n1", "n3")))
                .containsExactly(
                        "closed", "add a replica of valkey-web on n3",
                        "remove the server of valkey-web on n1", "closed");
    }

    @Test
    void applicationsMemoryLimit_isTheDefaultOfMaxmemory() {
        String limited = FILE.replace("./server", "./server, limits: {memory: 512M}");
        String own = VALKEY.replace("]}", "], settings: {maxmemory: 0}}");

        assertThat(sites(FILE + VALKEY).getFirst().valkeys().getFirst().settings()).isEmpty();
        assertThat(sites(limited + VALKEY).getFirst().valkeys().getFirst().settings())
                .containsEntry("maxmemory", "512mb");
        assertThat(sites(limited + own).getFirst().valkeys().getFirst().settings())
                .containsEntry("maxmemory", "0");
    }

    @Test
    void oneMachine_hasOneServer() {
        String file = FILE.replaceFirst(", n2: .*}", "}").replace(", n2", "");

        assertThat(steps(file, file + VALKEY.replace(", n2", "")))
                .contains("set up valkey-web on n1");
    }

    @Test
    void recoverySite_getsItsOwnSetAndPassword() {
        String file =
                FILE
                        + "recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.9, applications: [r1], database: [r1]}\n";

        assertThat(steps(file, file + VALKEY))
                .containsExactly(
                        "closed", "valkey-web-password", "set up valkey-web on r1", "route", "URL");
    }

    @Test
    void recoverySite_thatHasLostItsOnlyServer_beginsAgainAfterAConfirmation() {
        String file =
                FILE
                        + VALKEY
                        + "recovery-site: {name: far, machines: {r1: 198.51.100.1, r2: 198.51.100.2, r3: 198.51.100.3, r4: 198.51.100.4}, address: 198.51.100.9, applications: [r4], database: [r1]}\n";
        String next = file.replace(", r4: 198.51.100.4", "").replace("r4", "r3");

        Plan plan = new RunningSite(sites(file).getLast(), "r4").plan(sites(next).getLast());

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.confirmations()).map(Plan.Confirmation::name).contains("db:valkey-web");
        assertThat(plan.steps())
                .map(Step::description)
                .filteredOn(step -> step.contains("valkey-web "))
                .containsExactly("remove valkey-web from the cluster", "set up valkey-web on r3");
    }

    @Test
    void longNames_giveDistinctValidSets() {
        String file =
                FILE.replace(
                        "  web:",
                        "  a-name-of-24-characters1: {on: [n2], command: ./a, path: /a}\n  a-name-of-24-characters2:");

        assertThat(sites(file + VALKEY).getFirst().valkeys())
                .map(Valkey::set)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() <= 24);
    }
}
