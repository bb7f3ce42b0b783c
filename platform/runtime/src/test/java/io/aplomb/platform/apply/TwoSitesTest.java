package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.DrillInstance;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteCapacity;
import io.aplomb.platform.plan.SiteVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a site does for the other in each of its roles. */
class TwoSitesTest {
    private static final String LINKED =
            FakePlatform.FILE.replace(
                            "./server}",
                            "./server, environment: {DB_HOST: '${DATABASE_HOST}', SMTP_HOST: 127.0.0.1}}")
                    + "backups: {to: /mnt/backups}\n"
                    + "recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}\n";
    private static final String DESTINATION = DataOperations.destination("/mnt/backups");

    private FakePlatform platform;

    @BeforeEach
    void link(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        platform.cluster.data.peer = "198.51.100.1";
        platform.apply(LINKED);
    }

    private SiteVersion version() throws IOException {
        return platform.cluster.local().read(RunValue.SITE_VERSION);
    }

    @Test
    void release_changesTheVersion_andWarnsWhileTheStandbySiteLacksIt() throws Exception {
        String before = version().applied().version();
        platform.cluster.standbyFollows = false;
        platform.release("2");

        platform.apply(LINKED);

        assertThat(version().applied().version())
                .isNotEqualTo(before)
                .isEqualTo(version().wanted());
        assertThat(platform.printed.getLast())
                .startsWith("Warning: the standby site other does not have the change");
    }

    @Test
    void rollback_changesTheVersion_untilItEnds() throws Exception {
        platform.release("2");
        platform.apply(LINKED);
        String released = version().applied().version();

        new Rollout(platform.cluster, "web", _ -> {}).rollBack(Optional.empty());
        String rolledBack = version().applied().version();
        assertThat(rolledBack).startsWith(released).isNotEqualTo(released);
        platform.apply(LINKED);
        assertThat(version().applied().version()).isEqualTo(rolledBack);

        platform.choice = new Selection.Choice(Optional.empty(), Set.of("web"));
        platform.apply(LINKED);
        assertThat(version().applied().version()).isEqualTo(released);
    }

    @Test
    void standbySite_takesOnlyTheFileOfTheActiveSite() throws Exception {
        platform.cluster.active = false;
        assertThat(platform.apply(LINKED)).isEmpty();

        platform.release("2");
        assertThatThrownBy(() -> platform.apply(LINKED))
                .isInstanceOf(OtherSite.StandbyException.class);
        assertThat(platform.cluster.log).isEmpty();
    }

    @Test
    void backups_leaveAStandbySite_andContinueAtAnActiveOne() throws Exception {
        platform.cluster.active = false;
        new SiteBackups(platform.cluster).leave(List.of(DESTINATION));
        assertThat(platform.apply(LINKED)).isEmpty();

        platform.cluster.active = true;
        assertThat(platform.apply(LINKED)).isEmpty();
        assertThat(platform.printed)
                .anyMatch(line -> line.startsWith("Note: the backups continue once"));
        platform.confirmed.add("site:other");
        assertThatThrownBy(() -> platform.apply(LINKED.replaceAll("recovery-site.*", "")))
                .hasMessageContaining("has not yet continued the backups");

        new SiteBackups(platform.cluster).resume();
        assertThat(platform.cluster.log).contains("backup continue " + DESTINATION);
        assertThat(platform.apply(LINKED)).isEmpty();
        assertThat(platform.printed).noneMatch(line -> line.startsWith("Note"));
    }

    @Test
    void drillInstance_usesTheCopies_andIsNoInstance() throws Exception {
        Element cib = new Observer(platform.cluster).cib();
        Platform site =
                platform.cluster
                        .local()
                        .read(RunValue.REVISIONS)
                        .all()
                        .getLast()
                        .site("n1")
                        .orElseThrow();
        Definition drill =
                new DrillInstance(
                                site,
                                Instance.all(cib).getFirst(),
                                "n1",
                                Optional.of(
                                        new DrillInstance.Server(
                                                Objects.requireNonNull(
                                                        IpAddress.parse("192.0.2.12")),
                                                15432)),
                                Optional.of(List.of()))
                        .definition();

        assertThat(drill.parameters().get("environment"))
                .contains(
                        "DATABASE_HOST=192.0.2.12",
                        "DATABASE_PORT=15432",
                        "DB_HOST=192.0.2.12",
                        "@192.0.2.12:15432/portal",
                        "FILES=/srv/documents.aplomb-drill/web",
                        "SMTP_HOST=127.0.0.1",
                        "PORT=8080")
                .doesNotContain("6432");
        assertThat(drill.machines()).containsExactly("n1");
        assertThat(drill.parameters().get("outgoing"))
                .startsWith("!25 !465 !587 127.0.0.0/8 ::1 192.0.2.11 ");
        assertThat(Instance.all(drill.installedIn(cib))).isEqualTo(Instance.all(cib));
        assertThat(Background.all(drill.installedIn(cib))).isEmpty();
        assertThat(DrillApplications.running(drill.installedIn(cib))).containsExactly("web");
    }

    @Test
    void drillInstance_getsAValkeyOfItsOwn_andCannotReachTheRealOne() throws Exception {
        platform.apply(LINKED + "valkey: {on: [n1, n2]}\n");
        Platform site =
                platform.cluster
                        .local()
                        .read(RunValue.REVISIONS)
                        .all()
                        .getLast()
                        .site("n1")
                        .orElseThrow();
        Instance original = Instance.all(new Observer(platform.cluster).cib()).getFirst();
        DrillInstance drill =
                new DrillInstance(site, original, "n1", Optional.empty(), Optional.of(List.of()));
        String real = Integer.toString(site.valkeys().getFirst().localPort());

        assertThat(drill.definition().parameters().get("environment"))
                .contains("REDIS_PORT=17000", "@127.0.0.1:17000")
                .doesNotContain(real);
        assertThat(drill.definition().parameters().get("outgoing")).contains("!" + real);
        assertThat(drill.valkeyDefinition().orElseThrow().parameters().get("environment"))
                .contains("REDIS_PORT=17000");
        assertThat(drill.valkeyDefinition().orElseThrow().machines()).containsExactly("n1");
    }

    @Test
    void capacity_needsOneMachineOfEachPart() throws Exception {
        Element cib = new Observer(platform.cluster).cib();

        assertThat(SiteCapacity.obstacles(cib, "n2"::equals)).isEmpty();
        assertThat(SiteCapacity.obstacles(cib, "w"::equals))
                .containsExactly(
                        "no machine of web is in service", "no machine of the entry is in service");
    }
}
