package io.aplomb.cluster.fence;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** State machine of the fencer: maps an input and the time to effects. Runs fencing requests ({@link FencingRun}) concurrently, enforces each device's action limit, and caches agent metadata and host lists. Not thread-safe. */
public final class FenceCore {

    /** How long a device's host list is cached. Listing is slow, and fencing is urgent. */
    private static final long LIST_NS = TimeUnit.SECONDS.toNanos(60);

    /** Exit status for a missing agent, as in a shell. */
    private static final int NOT_THERE = 127;

    private final String self;
    private final Map<String, FenceDevice> registered = new LinkedHashMap<>();
    private final Map<String, FenceMetadata> metadata = new HashMap<>();
    private final Map<String, List<Consumer<Described>>> describing = new HashMap<>();
    private final Map<String, Listed> lists = new HashMap<>();
    private final List<FenceJob> jobs = new ArrayList<>();
    private final List<FencingRun> orders = new ArrayList<>();
    private final List<FenceEffect> effects = new ArrayList<>();
    private FenceConfiguration configuration = FenceConfiguration.NONE;
    private long runs;
    private long nowNs;

    /** A device's cached host list; empty if the device cannot list its hosts. */
    private record Listed(FenceDevice device, Optional<List<String>> hosts, long atNs) {}

    /** The result of a metadata request to an agent. */
    record Described(Optional<FenceMetadata> metadata, String why) {}

    /** Whether a device can fence a node and, if not, the reason. */
    record Eligibility(boolean can, String why) {
        static final Eligibility YES = new Eligibility(true, "");
    }

    /** Creates a fencer. @param self the name of the local node */
    public FenceCore(String self) {
        this.self = self;
    }

    /** Processes an input and returns the resulting effects. @param atNs the monotonic time, which must not decrease between calls */
    public List<FenceEffect> on(FenceInput input, long atNs) {
        nowNs = atNs;
        switch (input) {
            case FenceInput.Configured(FenceConfiguration changed) -> {
                configuration = changed;
                changed.devices().forEach(device -> describe(device.agent(), _ -> {}));
            }
            case FenceInput.Registered(FenceDevice device) -> {
                registered.put(device.name(), device);
                describe(device.agent(), _ -> {});
            }
            case FenceInput.Unregistered(String name) -> registered.remove(name);
            case FenceInput.Ordered(FenceOrder order, double chance) -> ordered(order, chance);
            case FenceInput.Asked asked -> asked(asked);
            case FenceInput.Described(String agent, Optional<FenceMetadata> told, String why) ->
                    described(agent, new Described(told, why));
            case FenceInput.Ended(long run, FenceAnswer answer) -> ended(run, answer);
            case FenceInput.Confirmed(String target) -> confirmed(target);
            case FenceInput.TimeCame _ -> {
                // Jobs that are due are started below.
            }
        }
        begin();
        List<FenceEffect> result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /** Returns when the next {@link FenceInput.TimeCame} is due, or {@link Long#MAX_VALUE} for never. */
    public long dueNs() {
        return jobs.stream()
                .filter(job -> !job.isRunning() && job.notBeforeNs > nowNs)
                .mapToLong(job -> job.notBeforeNs)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the requests that have not finished. */
    public List<FenceOrder> pending() {
        return orders.stream().map(FencingRun::order).toList();
    }

    private void ordered(FenceOrder order, double chance) {
        for (FencingRun other : orders) {
            if (other.isFor(order.target(), order.action())) {
                other.join(order);
                return;
            }
        }
        FencingRun run = new FencingRun(this, order, chance);
        orders.add(run);
        run.start();
    }

    void finished(FencingRun run, List<FenceOrder> of, boolean succeeded, String by, String why) {
        orders.remove(run);
        of.forEach(order -> effects.add(new FenceEffect.Finished(order, succeeded, by, why)));
    }

    private void confirmed(String target) {
        for (FencingRun run : List.copyOf(orders)) {
            if (run.order().target().equalsIgnoreCase(target)) {
                run.confirmed();
            }
        }
    }

    private void asked(FenceInput.Asked asked) {
        Optional<FenceDevice> device = device(asked.device());
        if (device.isEmpty()) {
            answer(asked.id(), new FenceAnswer(1, false, "", "no such device"));
            return;
        }
        describe(
                device.get().agent(),
                described -> {
                    if (described.metadata.isEmpty()) {
                        answer(asked.id(), new FenceAnswer(NOT_THERE, false, "", described.why));
                        return;
                    }
                    long timeoutMs = device.get().timeoutMs("monitor", asked.timeoutMs());
                    submit(
                            new FenceJob(
                                    device.get(),
                                    "monitor",
                                    null,
                                    timeoutMs,
                                    nowNs,
                                    answer -> answer(asked.id(), answer)));
                });
    }

    private void answer(String id, FenceAnswer answer) {
        effects.add(new FenceEffect.Answered(id, answer));
    }

    FenceConfiguration configuration() {
        return configuration;
    }

    /** Looks up a device. Locally registered devices take precedence, because they may be newer than this node's copy of the configuration. */
    Optional<FenceDevice> device(String name) {
        return Optional.ofNullable(registered.get(name)).or(() -> configuration.device(name));
    }

    /** Returns all devices, highest priority first. */
    List<FenceDevice> devices() {
        Map<String, FenceDevice> all = new LinkedHashMap<>();
        configuration.devices().forEach(device -> all.put(device.name(), device));
        all.putAll(registered);
        return all.values().stream()
                .sorted(Comparator.comparingInt(FenceDevice::priority).reversed())
                .toList();
    }

    String self() {
        return self;
    }

    long nowNs() {
        return nowNs;
    }

    /** Passes an agent's metadata to the callback, immediately if cached or else when it arrives. */
    void describe(String agent, Consumer<Described> then) {
        FenceMetadata known = metadata.get(agent);
        if (known != null) {
            then.accept(new Described(Optional.of(known), ""));
            return;
        }
        List<Consumer<Described>> waiting = describing.get(agent);
        if (waiting == null) {
            waiting = new ArrayList<>();
            describing.put(agent, waiting);
            effects.add(new FenceEffect.Describe(agent));
        }
        waiting.add(then);
    }

    private void described(String agent, Described told) {
        told.metadata.ifPresent(known -> metadata.put(agent, known));
        List<Consumer<Described>> waiting = describing.remove(agent);
        if (waiting != null) {
            waiting.forEach(each -> each.accept(told));
        }
    }

    /** Determines whether a device can fence a node, and passes the result to the callback, possibly later. */
    void check(
            FenceDevice device,
            FenceMetadata of,
            String target,
            long timeoutMs,
            Consumer<Eligibility> then) {
        switch (device.hostCheck(of)) {
            case NONE -> then.accept(Eligibility.YES);
            case STATIC_LIST -> then.accept(eligible(device.lists(target), "the node is not in its host list"));
            case DYNAMIC_LIST -> checkList(device, target, timeoutMs, then);
            case STATUS -> checkStatus(device, target, timeoutMs, then);
        }
    }

    private static Eligibility eligible(boolean can, String otherwise) {
        return can ? Eligibility.YES : new Eligibility(false, otherwise);
    }

    private void checkList(
            FenceDevice device, String target, long timeoutMs, Consumer<Eligibility> then) {
        Listed listed = lists.get(device.name());
        if (listed != null && listed.device.equals(device) && nowNs - listed.atNs < LIST_NS) {
            judge(device, target, listed, timeoutMs, then);
            return;
        }
        Consumer<FenceAnswer> told =
                answer -> {
                    Optional<List<String>> hosts =
                            answer.succeeded()
                                    ? Optional.of(HostNames.list(answer.output()))
                                    : Optional.empty();
                    Listed now = new Listed(device, hosts, nowNs);
                    lists.put(device.name(), now);
                    judge(device, target, now, timeoutMs, then);
                };
        submit(
                new FenceJob(
                        device, "list", null, device.timeoutMs("list", timeoutMs), nowNs, told));
    }

    /** Checks the target against the host list, or queries its status if the device cannot list its hosts. */
    private void judge(
            FenceDevice device,
            String target,
            Listed listed,
            long timeoutMs,
            Consumer<Eligibility> then) {
        if (listed.hosts.isEmpty()) {
            checkStatus(device, target, timeoutMs, then);
            return;
        }
        String name = device.alias(target).orElse(target);
        boolean can = HostNames.contains(listed.hosts.get(), name);
        then.accept(eligible(can, "the node is not in its host list"));
    }

    private void checkStatus(
            FenceDevice device, String target, long timeoutMs, Consumer<Eligibility> then) {
        submit(
                new FenceJob(
                        device,
                        "status",
                        target,
                        device.timeoutMs("status", timeoutMs),
                        nowNs,
                        answer -> {
                            boolean can = !answer.timedOut() && isState(answer.status());
                            then.accept(
                                    eligible(can, "it cannot report the node's status: " + answer.text()));
                        }));
    }

    /** Returns whether the exit status is a power state: 0 is on, 2 is off. */
    private static boolean isState(int status) {
        return status == 0 || status == 2;
    }

    /** Queues a job, which starts when the device has capacity. */
    void submit(FenceJob job) {
        jobs.add(job);
    }

    void abort(FenceJob job) {
        jobs.remove(job);
        if (job.isRunning()) {
            effects.add(new FenceEffect.Abort(job.run));
        }
    }

    private void ended(long run, FenceAnswer answer) {
        for (FenceJob job : List.copyOf(jobs)) {
            if (job.run == run && job.isLast(answer, nowNs)) {
                jobs.remove(job);
                job.then.accept(answer);
            }
        }
    }

    /** Starts the jobs that are due and whose device has capacity, off and reboot actions first. */
    private void begin() {
        FenceJob next = nextJob();
        while (next != null) {
            long leftMs = next.begin(runs, nowNs);
            FenceMetadata of = metadata.getOrDefault(next.device.agent(), FenceMetadata.NONE);
            effects.add(
                    new FenceEffect.Run(
                            runs,
                            next.device.name(),
                            next.device.agent(),
                            next.device.arguments(next.action, next.target, of),
                            leftMs));
            runs++;
            next = nextJob();
        }
    }

    private @Nullable FenceJob nextJob() {
        return jobs.stream()
                .filter(job -> !job.isRunning() && job.notBeforeNs <= nowNs)
                .filter(job -> running(job.device.name()) < job.device.limit())
                .min(Comparator.comparing(job -> !job.isUrgent()))
                .orElse(null);
    }

    private long running(String device) {
        return jobs.stream()
                .filter(job -> job.isRunning() && job.device.name().equals(device))
                .count();
    }
}
