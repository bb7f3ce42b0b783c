package io.aplomb.platform.drill;

import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.drill.Injection.Kind;
import io.aplomb.platform.drill.Round.Task;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rounds of a random drill. Each is a function of these components and of its number alone, so
 * it can be repeated without the earlier ones. Immutable.
 *
 * @param platform as its file has it, with any backups
 * @param disks whether the machines have disks that can be slowed, filled and replaced
 * @param releases whether the drill can make a new release of an application
 * @param conditions those from which a round can have one
 */
public record RandomRounds(
        long seed, Platform platform, boolean disks, boolean releases, List<Condition> conditions) {
    private static final String DATABASE = "the database";

    /** A takeover begins after 3 s, so the next fault can come before, during or after it. */
    private static final long MAX_GAP_MS = 5_000;

    private static final long MIN_HOLD_MS = 500;
    private static final long SHORT_HOLD_MS = 10_000;

    /** Beyond the default {@code hang-timeout} and {@code daemon-timeout}. */
    private static final long LONG_HOLD_MS = 40_000;

    /** One round in this many holds its faults for long. */
    private static final int LONG_HOLD_ODDS = 5;

    /**
     * The attempts to draw lasting faults. About one in ten begins with a fault that no other may
     * follow.
     */
    private static final int MAX_DRAWS = 20;

    /** More than the rounds of any drill, so that no two seeds share a round. */
    private static final long SEED_STRIDE = 1_000_003;

    /** Copies the list. */
    public RandomRounds {
        conditions = List.copyOf(conditions);
    }

    /**
     * Returns the round with a number. The faults of an even one last, and leave a set of machines
     * that could serve, if the platform has such faults.
     */
    public Round round(int number) {
        SplittableRandom random = new SplittableRandom(seed * SEED_STRIDE + number);
        List<Round.Timed> lasting = number % 2 == 0 ? drawLasting(random) : List.of();
        if (!lasting.isEmpty()) {
            return withRepairs(
                    number,
                    Optional.empty(),
                    lasting,
                    random.nextLong(SHORT_HOLD_MS, LONG_HOLD_MS),
                    random);
        }
        List<Task> tasks = tasks();
        Optional<Task> task =
                tasks.isEmpty() || random.nextBoolean()
                        ? Optional.empty()
                        : Optional.of(pick(tasks, Task::kind, random));
        long atMs = task.map(each -> random.nextLong(durationMs(each.kind()))).orElse(0L);
        return withRepairs(number, task, draw(atMs, _ -> true, random), 0, random);
    }

    private List<Round.Timed> drawLasting(SplittableRandom random) {
        for (int attempt = 0; attempt < MAX_DRAWS; attempt++) {
            List<Round.Timed> faults = draw(0, ServingSets::couldServe, random);
            if (faults.size() > 1) {
                return faults;
            }
        }
        return List.of();
    }

    /** Draws two or three faults, or as many as leave an acceptable state. */
    private List<Round.Timed> draw(
            long firstMs, Predicate<ServingSets> acceptable, SplittableRandom random) {
        List<Round.Timed> faults = new ArrayList<>();
        List<Injection> possible = new ArrayList<>(faults());
        for (int left = random.nextInt(2, 4); left > 0; left--) {
            possible.removeIf(next -> !acceptable.test(stateAfter(faults, next)));
            if (possible.isEmpty()) {
                break;
            }
            long atMs =
                    faults.isEmpty()
                            ? firstMs
                            : faults.getLast().atMs() + random.nextLong(MAX_GAP_MS);
            Injection fault = pickFault(possible, random);
            faults.add(new Round.Timed(atMs, fault));
            possible.removeIf(next -> !canFollow(fault, next));
        }
        return faults;
    }

    private ServingSets stateAfter(List<Round.Timed> earlier, Injection next) {
        ServingSets state = ServingSets.of(platform);
        List<Injection> present = new ArrayList<>();
        for (Round.Timed each : earlier) {
            present.add(each.fault());
            state = state.after(present);
        }
        present.add(next);
        return state.after(present);
    }

    private Round withRepairs(
            int number,
            Optional<Task> task,
            List<Round.Timed> faults,
            long holdMs,
            SplittableRandom random) {
        long atMs = faults.getLast().atMs();
        long usualMs = random.nextInt(LONG_HOLD_ODDS) == 0 ? LONG_HOLD_MS : SHORT_HOLD_MS;
        long latestMs = holdMs > 0 ? MAX_GAP_MS : usualMs;
        Map<String, Long> repairsMs = new HashMap<>();
        for (String machine : platform.machines().keySet()) {
            repairsMs.put(machine, atMs + random.nextLong(MIN_HOLD_MS, latestMs));
        }
        return new Round(
                number,
                condition(number),
                task,
                faults.stream().flatMap(this::withValkeys).toList(),
                repairsMs,
                atMs + random.nextLong(MIN_HOLD_MS, latestMs),
                holdMs);
    }

    /** A crash or a hang of the database's server also hits the Valkey servers of its machine. */
    private Stream<Round.Timed> withValkeys(Round.Timed drawn) {
        Injection fault = drawn.fault();
        if (!fault.subject().equals(DATABASE)) {
            return Stream.of(drawn);
        }
        return Stream.concat(
                Stream.of(drawn),
                platform.valkeys().stream()
                        .filter(it -> it.on().contains(fault.machine()))
                        .map(it ->
                                new Injection(fault.kind(), fault.machine(), it.set(), it.port()))
                        .map(it -> new Round.Timed(drawn.atMs(), it)));
    }

    /** Two rounds in three have a condition. It does not change which faults a seed gives. */
    private Optional<Condition> condition(int number) {
        SplittableRandom random = new SplittableRandom(~(seed * SEED_STRIDE + number));
        return conditions.isEmpty() || random.nextInt(3) == 0
                ? Optional.empty()
                : Optional.of(conditions.get(random.nextInt(conditions.size())));
    }

    /** Returns about the time that a task takes in a lab. */
    private static long durationMs(Task.Kind kind) {
        return switch (kind) {
            case SWITCHOVER -> 2_000;
            case BACKUP -> 8_000;
            case APPLY -> 20_000;
            case REPLACEMENT -> 40_000;
        };
    }

    /** Picks a kind and then one of its members, so that a kind's odds do not depend on those. */
    private static <T> T pick(List<T> all, Function<T, ?> kindOf, SplittableRandom random) {
        List<?> kinds = all.stream().map(kindOf).distinct().toList();
        return pickOfKind(all, kindOf, kinds.get(random.nextInt(kinds.size())), random);
    }

    private static <T> T pickOfKind(
            List<T> all, Function<T, ?> kindOf, Object kind, SplittableRandom random) {
        List<T> members = all.stream().filter(each -> kindOf.apply(each).equals(kind)).toList();
        return members.get(random.nextInt(members.size()));
    }

    private static Injection pickFault(List<Injection> possible, SplittableRandom random) {
        List<Kind> weighted =
                possible.stream()
                        .map(Injection::kind)
                        .distinct()
                        .flatMap(kind -> Stream.generate(() -> kind).limit(weight(kind)))
                        .toList();
        Kind kind = weighted.get(random.nextInt(weighted.size()));
        return pickOfKind(possible, Injection::kind, kind, random);
    }

    private static int weight(Kind kind) {
        return switch (kind) {
            case POWER -> 4;
            case KILL_SERVER -> 3;
            case BLACKOUT, ISOLATION, HANG_SERVER, KILL_DAEMON, SLOW_DISK, FULL_DISK -> 2;
            case PAUSE,
                    PARTITION,
                    ONE_WAY,
                    HANG_DAEMON,
                    CLOSED_PORT,
                    LARGE_PACKETS,
                    PACKET_LOSS,
                    FAIL_REQUESTS,
                    HANG_BRICK,
                    HANG_MOUNT,
                    READ_ONLY_DISK ->
                    1;
        };
    }

    /** Returns whether a fault has an effect, and can be caused, while an earlier one lasts. */
    static boolean canFollow(Injection earlier, Injection next) {
        if (earlier.kind().isNetwork() || next.kind().isNetwork()) {
            return earlier.kind().isNetwork() != next.kind().isNetwork();
        }
        if (earlier.kind() == Kind.BLACKOUT || earlier.equals(next)) {
            return false;
        }
        if (!earlier.machine().equals(next.machine())) {
            return true;
        }
        // A machine's daemon kills its servers.
        return switch (earlier.kind()) {
            case POWER -> false;
            case PAUSE, READ_ONLY_DISK -> next.kind() == Kind.POWER;
            case KILL_DAEMON, HANG_DAEMON -> next.kind() == Kind.POWER || next.kind().isDisk();
            case SLOW_DISK -> next.kind() != Kind.READ_ONLY_DISK;
            default -> next.port() == 0 || next.port() != earlier.port();
        };
    }

    private List<Injection> faults() {
        List<Injection> faults = new ArrayList<>(List.of(new Injection(Kind.BLACKOUT, "")));
        for (String machine : platform.machines().keySet()) {
            Stream.of(
                            Kind.POWER,
                            Kind.PAUSE,
                            Kind.ISOLATION,
                            Kind.KILL_DAEMON,
                            Kind.HANG_DAEMON,
                            Kind.SLOW_DISK,
                            Kind.FULL_DISK,
                            Kind.READ_ONLY_DISK,
                            Kind.LARGE_PACKETS,
                            Kind.PACKET_LOSS)
                    .filter(kind -> disks || !kind.isDisk())
                    .forEach(kind -> faults.add(new Injection(kind, machine)));
            for (String other : platform.machines().keySet()) {
                if (!other.equals(machine)) {
                    faults.add(new Injection(Kind.PARTITION, machine, other, 0));
                    faults.add(new Injection(Kind.ONE_WAY, machine, other, 0));
                }
            }
        }
        platform.database().ifPresent(it -> faults.addAll(server(DATABASE, it.on(), it.port())));
        faults.addAll(server("the balancer", platform.entry().balancers(), Entry.HTTP_PORT));
        for (Application each : platform.applications()) {
            if (each.single()) {
                // Its machine is not known when the rounds are drawn.
                continue;
            }
            faults.addAll(server(each.name(), each.on(), each.port()));
            if (platform.entry().balanced()) {
                faults.addAll(on(each.on(), Kind.FAIL_REQUESTS, each.name(), each.port()));
            }
        }
        platform.database()
                .ifPresent(database ->
                        faults.addAll(on(database.on(), Kind.CLOSED_PORT, "", database.port())));
        for (SharedFiles files : platform.files().filter(SharedFiles::isVolume).stream().toList()) {
            faults.addAll(on(files.on(), Kind.HANG_BRICK, "", 0));
            faults.addAll(on(platform.applicationMachines(), Kind.HANG_MOUNT, files.mount(), 0));
        }
        return faults;
    }

    private static List<Injection> on(List<String> machines, Kind kind, String subject, int port) {
        return machines.stream()
                .map(machine -> new Injection(kind, machine, subject, port))
                .toList();
    }

    private static List<Injection> server(String name, List<String> machines, int port) {
        return machines.stream()
                .flatMap(machine ->
                        Stream.of(Kind.KILL_SERVER, Kind.HANG_SERVER)
                                .map(kind -> new Injection(kind, machine, name, port)))
                .toList();
    }

    private List<Task> tasks() {
        List<Task> tasks = new ArrayList<>();
        for (String node : platform.nodes()) {
            if (releases) {
                tasks.add(new Task(Task.Kind.APPLY, node, ""));
            }
            if (platform.backups().isPresent()) {
                new DataOperations(platform)
                        .backupJobs("")
                        .forEach(job -> tasks.add(new Task(Task.Kind.BACKUP, node, job.name())));
            }
            platform.database().stream()
                    .flatMap(database -> database.on().stream())
                    .forEach(server -> tasks.add(new Task(Task.Kind.SWITCHOVER, node, server)));
            // Without a third voter, no machine takes over from a lost one.
            platform.machines().keySet().stream()
                    .filter(lost -> disks && platform.machines().size() > 2 && !lost.equals(node))
                    .forEach(lost -> tasks.add(new Task(Task.Kind.REPLACEMENT, node, lost)));
        }
        return tasks;
    }
}
