package io.aplomb.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.document.Rollout;
import io.aplomb.daemon.config.SimulatedMachines.Machine;
import io.aplomb.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a rollout reaches all machines or none, whatever interrupts it. */
class RolloutSimulationTest {

    private static final int STEPS = 120;

    @TempDir private Path root;

    @ParameterizedTest
    @CsvSource({"new,new", "invalid,old", "busy-lb2,old", "sick-lb2,old"})
    void daemon_killedBeforeAnyEffect_doesNotChangeTheResult(String text, String expected)
            throws IOException {
        boolean killed = true;
        for (int effects = 0; killed; effects++) {
            SimulatedMachines machines = started(root.resolve("" + effects), "lb1", "lb2");
            begin(machines.all.getFirst(), text);
            machines.effectsLeft = effects;

            machines.settle();

            killed = machines.effectsLeft < 0;
            assertThat(machines.document().running()).isEmpty();
            assertThat(machines.document().current().texts().values())
                    .as("after %d", effects)
                    .containsOnly(expected);
            assertConverged(machines, "after " + effects);
        }
    }

    @Test
    void machines_underRandomFaults_converge_andKeepAnUnhealthyTextOnNone() {
        Seeds.of(20).forEach(this::simulate);
    }

    private void simulate(int seed) throws IOException {
        Random random = new Random(seed * 0x9E3779B97F4A7C15L);
        SimulatedMachines machines = started(root.resolve("" + seed), "lb1", "lb2", "lb3");
        for (int step = 0; step < STEPS; step++) {
            randomStep(machines, random, "text " + step);
        }
        machines.effectsLeft = Integer.MAX_VALUE;
        machines.all.forEach(each -> each.online = true);
        machines.settle();

        assertThat(machines.document().running()).isEmpty();
        assertThat(machines.document().history().toString()).doesNotContain("sick");
        assertConverged(machines, "at the end");
    }

    private static void randomStep(SimulatedMachines machines, Random random, String text)
            throws IOException {
        Machine machine = machines.all.get(random.nextInt(machines.all.size()));
        switch (random.nextInt(20)) {
            case 0 -> machine.online = false;
            case 1, 2, 3 -> machine.online = true;
            case 4 -> machines.effectsLeft = random.nextInt(8);
            case 5 -> machines.changeLeader();
            case 6 -> machines.pause(random.nextLong(2 * Rollout.STEP_TIMEOUT_MS));
            case 7, 8 -> machines.supervise();
            case 9, 10 -> {
                if (machine.online && machines.document().running().isEmpty()) {
                    machines.effectsLeft = Integer.MAX_VALUE;
                    begin(
                            machine,
                            random.nextInt(4) == 0 ? text + " sick-" + machine.self() : text);
                }
            }
            default -> machine.work();
        }
    }

    @Test
    void machine_cutOffByTheNewText_restoresTheOldOneByItself() throws IOException {
        SimulatedMachines machines = started(root, "lb1", "lb2");
        Machine first = machines.all.getFirst();
        begin(first, "new");
        for (Machine machine : machines.all) {
            machine.work();
        }
        first.known();
        first.online = false;
        first.work();
        assertThat(first.loaded).isEqualTo("new");

        machines.pause(Rollout.STEP_TIMEOUT_MS + 1);
        first.work();

        assertThat(first.loaded).isEqualTo("old");
    }

    private static SimulatedMachines started(Path directory, String... names) throws IOException {
        SimulatedMachines machines = new SimulatedMachines(directory, names);
        for (Machine machine : machines.all) {
            machine.work();
        }
        return machines;
    }

    private static void begin(Machine machine, String text) throws IOException {
        ChangeRequest.Targets targets = new ChangeRequest.Targets(List.of(), List.of());
        ChangeRequest.Options options = new ChangeRequest.Options(0, false, 1_000);
        machine.remote()
                .begin(
                        SimulatedMachines.NAME,
                        new ChangeRequest(text, 0, targets, options, "anna", ""));
    }

    private static void assertConverged(SimulatedMachines machines, String when)
            throws IOException {
        assertThat(machines.document().deviations()).as(when).isEmpty();
        String committed = machines.document().required("lb1").orElseThrow();
        for (Machine machine : machines.all) {
            assertThat(List.of(Files.readString(machine.file), machine.loaded))
                    .as("%s, %s", when, machine.self())
                    .containsOnly(committed);
        }
    }
}
