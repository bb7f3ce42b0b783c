package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.expr.facts.TableDataType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.StickTableSpec;
import io.aplomb.balancer.routing.stick.EntryState;
import io.aplomb.balancer.routing.stick.StickTable;
import io.aplomb.balancer.routing.stick.StickTable.Origin;
import io.aplomb.balancer.routing.stick.StoredValue;
import io.aplomb.testkit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulates four peers that exchange messages in a seeded random order. */
class PeerMeshTest {

    private final List<Machine> machines = Stream.of("a", "b", "c", "d").map(Machine::new).toList();
    private final List<Direction> directions = new ArrayList<>();

    static IntStream seeds() {
        return Seeds.of(20).stream();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void start_underTraffic_losesNoCountAnywhere(int seed) {
        Seeds.run(seed, this::startUnderTraffic);
    }

    private void startUnderTraffic(int seed) throws PeerProtocolException {
        Random random = new Random(seed);
        List<Runnable> calls = new ArrayList<>();
        for (Machine one : machines) {
            machines.subList(0, machines.indexOf(one))
                    .forEach(other -> calls.add(() -> connect(one, other)));
        }
        Collections.shuffle(calls, random);
        Map<String, Long> counted = new HashMap<>();
        for (int step = 0; step < 400; step++) {
            if (step % 20 == 0 && !calls.isEmpty()) {
                calls.removeLast().run();
            }
            Machine machine = machines.get(random.nextInt(machines.size()));
            String key = machine.name + step / 25;
            machine.count(key);
            counted.merge(key, 1L, Long::sum);
            directions.get(random.nextInt(directions.size())).send();
            directions.get(random.nextInt(directions.size())).deliver();
        }
        settle();

        counted.forEach(this::assertEverywhere);
    }

    @Test
    void restart_underTraffic_takesTheCountOfTheOthers() throws PeerProtocolException {
        Machine fresh = machines.getFirst();
        List<Machine> old = machines.subList(1, machines.size());
        for (Machine machine : old) {
            machine.resync.tick(Resync.TIMEOUT_MS);
            machine.learn(1_000, new Origin("a", false));
        }
        fresh.count("k");
        old.forEach(machine -> connect(fresh, machine));
        settle();

        assertEverywhere("k", 1_000L);
    }

    @Test
    void snapshot_afterAChange_countsFromTheSamePeerOnly() {
        Machine machine = machines.getFirst();
        machine.learn(2, new Origin("b", false));
        machine.learn(3, new Origin("b", true));
        machine.learn(1, new Origin("c", true));

        assertThat(machine.get("k")).isEqualTo(3);
    }

    private void assertEverywhere(String key, Long count) {
        assertThat(machines).as(key).extracting(machine -> machine.get(key)).containsOnly(count);
    }

    private void connect(Machine one, Machine other) {
        PeerSession here = one.sessionWith(other);
        PeerSession there = other.sessionWith(one);
        directions.add(new Direction(here, there, Unpooled.buffer()));
        directions.add(new Direction(there, here, Unpooled.buffer()));
    }

    private void settle() throws PeerProtocolException {
        for (int round = 0; round < 30; round++) {
            directions.forEach(Direction::send);
            for (Direction direction : directions) {
                direction.deliver();
            }
        }
    }

    private record Direction(PeerSession from, PeerSession to, ByteBuf inFlight) {
        void send() {
            from.writePending(inFlight);
        }

        void deliver() throws PeerProtocolException {
            while (inFlight.isReadable()) {
                to.receive(Objects.requireNonNull(MessageReader.next(inFlight)), 0);
            }
        }
    }

    private static final class Machine {
        private static final StickTableSpec SPEC =
                new StickTableSpec(
                        "t",
                        StickTableSpec.KeyType.STRING,
                        20,
                        1_000,
                        0,
                        false,
                        "p",
                        List.of(new StickTableSpec.Store("gpc0", 0, 1)),
                        false);

        private final String name;
        private final StickTable table = new StickTable(SPEC, () -> 0);
        private final Resync resync = new Resync(0);

        Machine(String name) {
            this.name = name;
        }

        PeerSession sessionWith(Machine other) {
            return new PeerSession(other.name, List.of(new TableLink(table, 1)), resync, true, 10);
        }

        void learn(long count, Origin origin) {
            StoredValue value = new StoredValue.Numbers(List.of(count));
            table.applyRemote(
                    new EntryState(0, Value.of("k"), 0, Map.of(TableDataType.GPC0, value)), origin);
        }

        void count(String key) {
            table.count(
                    Objects.requireNonNull(table.obtain(Value.of(key))), TableDataType.GPC0, 0, 1);
        }

        @Nullable Long get(String key) {
            return Objects.requireNonNull(table.lookup(Value.of(key)), key)
                    .value(TableDataType.GPC0, 0);
        }
    }
}
