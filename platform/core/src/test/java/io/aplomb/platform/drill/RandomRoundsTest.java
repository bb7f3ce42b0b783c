package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostics;
import io.aplomb.platform.drill.Injection.Kind;
import io.aplomb.platform.drill.Round.Task;
import io.aplomb.platform.file.PlatformReader;
import io.aplomb.platform.model.Platform;
import io.aplomb.testkit.Seeds;
import io.aplomb.testkit.SlowTest;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the schedule of a random drill. */
class RandomRoundsTest {
    private static final String BARE =
            """
            name: portal
            machines: {node1: 192.0.2.11, node2: 192.0.2.12, node3: 192.0.2.13}
            witness: node3
            entry: {address: 192.0.2.100}
            applications:
              web: {on: [node1, node2], command: serve}
            """;
    static final String FULL =
            BARE
                    + """
                    database: {engine: postgresql, on: [node1, node2]}
                    files: {on: [node1, node2], disk: /srv, root-disk: true, mount: /srv/documents}
                    backups: {to: /mnt/backups}
                    """;

    private static final int ROUNDS_WITH_EVERY_CONDITION = 100;
    private static final int COUNT = Seeds.rounds(300);

    /** The rounds of seed 1 on the full platform. */
    private static List<Round> drill = List.of();

    @BeforeAll
    static void drawRounds() {
        drill = rounds(1, FULL, true);
    }

    static Platform platform(String file) {
        return PlatformReader.read("platform.yaml", file, _ -> true, new Diagnostics())
                .orElseThrow()
                .main();
    }

    private static List<Round> rounds(long seed, String file, boolean disksAndReleases) {
        RandomRounds rounds =
                new RandomRounds(
                        seed,
                        platform(file),
                        disksAndReleases,
                        disksAndReleases,
                        Condition.possible(platform(file), disksAndReleases, true));
        return IntStream.rangeClosed(1, COUNT).mapToObj(rounds::round).toList();
    }

    private static Stream<Injection> faults(List<Round> rounds) {
        return rounds.stream().flatMap(each -> each.faults().stream()).map(Round.Timed::fault);
    }

    @Test
    void rounds_dependOnTheSeedAlone() {
        assertThat(drill).isEqualTo(rounds(1, FULL, true)).isNotEqualTo(rounds(2, FULL, true));
    }

    @Test
    void valkey_isKilledAndHungWithTheDatabase_andChangesNoOtherFault() {
        List<Injection> all = faults(rounds(1, FULL + "valkey: {}\n", true)).toList();

        assertThat(all.stream().filter(each -> each.subject().equals("valkey-web")))
                .extracting(each -> each.description().replace("valkey-web", "the database"))
                .isNotEmpty()
                .containsExactlyElementsOf(
                        all.stream()
                                .filter(each -> each.subject().equals("the database"))
                                .map(Injection::description)
                                .toList());
        assertThat(all.stream().filter(each -> !each.subject().equals("valkey-web")))
                .containsExactlyElementsOf(faults(drill).toList());
    }

    /** The documented runs name their seeds. */
    @Test
    void round_staysTheSameInEveryBuild() {
        assertThat(drill.getFirst().description())
                .isEqualTo(
                        "round 1: hang the daemon on node3, make the disk of node3 read-only, during the backup 'database', under temporary-data");
    }

    @Test
    void everyRound_hasTwoOrThreeFaults_whichBeginBeforeAnyRepair() {
        for (Round round : drill) {
            List<Long> startsMs = round.faults().stream().map(Round.Timed::atMs).toList();

            assertThat(startsMs).hasSizeBetween(2, 3).isSorted();
            assertThat(round.healMs()).isGreaterThan(startsMs.getLast());
            assertThat(round.repairsMs().values())
                    .hasSize(3)
                    .allMatch(each -> each > startsMs.getLast());
        }
    }

    @Test
    void everySecondRound_lasts_andLeavesASetThatCouldServe() {
        Platform platform = platform(FULL);
        List<Round> lasting = drill.stream().filter(round -> round.holdMs() > 0).toList();

        assertThat(lasting).hasSize(COUNT / 2);
        for (Round round : lasting) {
            FaultHistory history = new FaultHistory(platform, 0);
            round.faults().forEach(timed -> history.begin(timed.fault(), timed.atMs()));
            assertThat(history.couldServe()).as(round.description()).isTrue();
        }
        if (Seeds.isComplete()) {
            assertThat(faults(lasting).map(Injection::kind))
                    .hasSameElementsAs(
                            EnumSet.complementOf(EnumSet.of(Kind.BLACKOUT, Kind.SLOW_DISK)));
        }
    }

    @Test
    void longDrill_hasEveryKindOfFaultAndTask() {
        List<Task> tasks = drill.stream().flatMap(each -> each.task().stream()).toList();

        assertThat(tasks)
                .noneMatch(each ->
                        each.kind() == Task.Kind.REPLACEMENT
                                && each.machine().equals(each.subject()));
        if (Seeds.isComplete()) {
            assertThat(faults(drill).map(Injection::kind)).contains(Kind.values());
            assertThat(tasks).extracting(Task::kind).contains(Task.Kind.values());
        }
    }

    @SlowTest
    @Test
    void longDrill_hasEveryConditionOfItsEngines_andRoundsWithoutOne() {
        assertThat(conditions(FULL.replace("postgresql", "mariadb"), true))
                .containsExactlyInAnyOrder(Condition.values());
        assertThat(conditions(FULL, false))
                .doesNotContain(Condition.GLOBAL_LOCK, Condition.LOW_DISK)
                .contains(Condition.NO_KEY);
        assertThat(conditions(BARE + "valkey: {on: [node1, node2]}\n", true))
                .doesNotContain(Condition.DDL)
                .contains(Condition.CONNECTIONS);
        assertThat(conditions(BARE, true)).isEmpty();
        assertThat(drill).anyMatch(round -> round.condition().isEmpty());
    }

    private static List<Condition> conditions(String file, boolean disks) {
        RandomRounds rounds =
                new RandomRounds(
                        1,
                        platform(file),
                        false,
                        false,
                        Condition.possible(platform(file), disks, true));
        return IntStream.rangeClosed(1, ROUNDS_WITH_EVERY_CONDITION)
                .mapToObj(rounds::round)
                .flatMap(round -> round.condition().stream())
                .distinct()
                .toList();
    }

    @Test
    void rounds_leaveOutWhatThePlatformAndTheLabLack() {
        List<Round> rounds = rounds(1, BARE, false);

        assertThat(rounds).allMatch(each -> each.task().isEmpty());
        assertThat(faults(rounds))
                .noneMatch(each -> each.kind().isDisk() || each.subject().equals("the database"));
    }

    @Test
    void noFault_hitsAMachineThatIsOff_orNeedsADaemonThatIsDown() {
        Injection server = new Injection(Kind.KILL_SERVER, "node1", "web", 8080);

        for (Kind kind : List.of(Kind.POWER, Kind.PAUSE, Kind.KILL_DAEMON, Kind.HANG_DAEMON)) {
            assertThat(RandomRounds.canFollow(new Injection(kind, "node1"), server)).isFalse();
            assertThat(RandomRounds.canFollow(new Injection(kind, "node2"), server)).isTrue();
        }
        assertThat(RandomRounds.canFollow(new Injection(Kind.BLACKOUT, ""), server)).isFalse();
    }
}
