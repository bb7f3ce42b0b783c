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

/**
 * State machine of the fencer: maps an input and the time to effects. Runs fencing requests ({@link
 * FencingRun}) concurrently, enforces each device's action limit, and caches agent metadata and
 * host lists. Not thread-safe.
 */
public final class FencerStateMachine {

    /** How long a device's host list is cached. Listing is slow, and fencing is urgent. */
    private static final long HOST_LIST_TTL_NS = TimeUnit.SECONDS.toNanos(60);

    /** Exit status for a missing agent, as in a shell. */
    private static final int AGENT_NOT_FOUND = 127;

    private final String self;
    private final Map<String, FenceDevice> registered = new LinkedHashMap<>();
    private final Map<String, FenceMetadata> metadata = new HashMap<>();
    private final Map<String, List<Consumer<MetadataResult>>> describing = new HashMap<>();
    private final Map<String, HostList> lists = new HashMap<>();
    private final List<FenceJob> jobs = new ArrayList<>();
    private final List<FencingRun> activeRuns = new ArrayList<>();
    private final List<FenceEffect> effects = new ArrayList<>();
    private FenceConfiguration configuration = FenceConfiguration.NONE;
    private long runs;
    private long nowNs;

    /** A device's cached host list; empty if the device cannot list its hosts. */
    private record HostList(FenceDevice device, Optional<List<String>> hosts, long atNs) {}

    /** The result of a metadata request to an agent. */
    record MetadataResult(Optional<FenceMetadata> metadata, String reason) {}

    /** Whether a device can fence a node and, if not, the reason. */
    record Eligibility(boolean can, String reason) {
        static final Eligibility YES = new Eligibility(true, "");
    }

    /**
     * Creates a fencer.
     *
     * @param self the name of the local node
     */
    public FencerStateMachine(String self) {
        this.self = self;
    }

    /**
     * Processes an input and returns the resulting effects.
     *
     * @param atNs the monotonic time, which must not decrease between calls
     */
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
            case FenceInput.FenceRequested(FenceRequest request, double random) ->
                    onRequest(request, random);
            case FenceInput.MonitorRequested monitor -> onMonitorRequest(monitor);
            case FenceInput.Described(
                            String agent,
                            Optional<FenceMetadata> received,
                            String reason) ->
                    described(agent, new MetadataResult(received, reason));
            case FenceInput.Ended(long run, FenceAgentResult answer) -> onAgentExit(run, answer);
            case FenceInput.Confirmed(String target) -> confirmed(target);
            case FenceInput.Tick _ -> {
                // Jobs that are due are started below.
            }
        }
        startDueJobs();
        List<FenceEffect> result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /**
     * Returns when the next {@link FenceInput.Tick} is due, or {@link Long#MAX_VALUE} for never.
     */
    public long dueNs() {
        return jobs.stream()
                .filter(job -> !job.isRunning() && job.notBeforeNs > nowNs)
                .mapToLong(job -> job.notBeforeNs)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the requests that have not finished. */
    public List<FenceRequest> pending() {
        return activeRuns.stream().map(FencingRun::request).toList();
    }

    private void onRequest(FenceRequest request, double random) {
        for (FencingRun other : activeRuns) {
            if (other.isFor(request.target(), request.action())) {
                other.join(request);
                return;
            }
        }
        FencingRun run = new FencingRun(this, request, random);
        activeRuns.add(run);
        run.start();
    }

    void finished(
            FencingRun run, List<FenceRequest> of, boolean succeeded, String by, String reason) {
        activeRuns.remove(run);
        of.forEach(
                request -> effects.add(new FenceEffect.Finished(request, succeeded, by, reason)));
    }

    private void confirmed(String target) {
        for (FencingRun run : List.copyOf(activeRuns)) {
            if (run.request().target().equalsIgnoreCase(target)) {
                run.confirmed();
            }
        }
    }

    private void onMonitorRequest(FenceInput.MonitorRequested monitor) {
        Optional<FenceDevice> device = device(monitor.device());
        if (device.isEmpty()) {
            answer(monitor.id(), new FenceAgentResult(1, false, "", "no such device"));
            return;
        }
        describe(
                device.get().agent(),
                described -> {
                    if (described.metadata.isEmpty()) {
                        answer(
                                monitor.id(),
                                new FenceAgentResult(AGENT_NOT_FOUND, false, "", described.reason));
                        return;
                    }
                    long timeoutMs = device.get().timeoutMs("monitor", monitor.timeoutMs());
                    submit(
                            new FenceJob(
                                    device.get(),
                                    "monitor",
                                    null,
                                    timeoutMs,
                                    nowNs,
                                    answer -> answer(monitor.id(), answer)));
                });
    }

    private void answer(String id, FenceAgentResult answer) {
        effects.add(new FenceEffect.MonitorFinished(id, answer));
    }

    FenceConfiguration configuration() {
        return configuration;
    }

    /**
     * Looks up a device. Locally registered devices take precedence, because they may be newer than
     * this node's copy of the configuration.
     */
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

    /**
     * Passes an agent's metadata to the callback, immediately if cached or else when it arrives.
     */
    void describe(String agent, Consumer<MetadataResult> callback) {
        FenceMetadata known = metadata.get(agent);
        if (known != null) {
            callback.accept(new MetadataResult(Optional.of(known), ""));
            return;
        }
        List<Consumer<MetadataResult>> waiting = describing.get(agent);
        if (waiting == null) {
            waiting = new ArrayList<>();
            describing.put(agent, waiting);
            effects.add(new FenceEffect.Describe(agent));
        }
        waiting.add(callback);
    }

    private void described(String agent, MetadataResult received) {
        received.metadata.ifPresent(known -> metadata.put(agent, known));
        List<Consumer<MetadataResult>> waiting = describing.remove(agent);
        if (waiting != null) {
            waiting.forEach(each -> each.accept(received));
        }
    }

    /**
     * Determines whether a device can fence a node, and passes the result to the callback, possibly
     * later.
     */
    void check(
            FenceDevice device,
            FenceMetadata of,
            String target,
            long timeoutMs,
            Consumer<Eligibility> callback) {
        switch (device.hostCheck(of)) {
            case NONE -> callback.accept(Eligibility.YES);
            case STATIC_LIST ->
                    callback.accept(
                            eligible(device.lists(target), "the node is not in its host list"));
            case DYNAMIC_LIST -> checkList(device, target, timeoutMs, callback);
            case STATUS -> checkStatus(device, target, timeoutMs, callback);
        }
    }

    private static Eligibility eligible(boolean can, String otherwise) {
        return can ? Eligibility.YES : new Eligibility(false, otherwise);
    }

    private void checkList(
            FenceDevice device, String target, long timeoutMs, Consumer<Eligibility> callback) {
        HostList listed = lists.get(device.name());
        if (listed != null
                && listed.device.equals(device)
                && nowNs - listed.atNs < HOST_LIST_TTL_NS) {
            checkListed(device, target, listed, timeoutMs, callback);
            return;
        }
        Consumer<FenceAgentResult> received =
                answer -> {
                    Optional<List<String>> hosts =
                            answer.succeeded()
                                    ? Optional.of(HostNames.list(answer.output()))
                                    : Optional.empty();
                    HostList now = new HostList(device, hosts, nowNs);
                    lists.put(device.name(), now);
                    checkListed(device, target, now, timeoutMs, callback);
                };
        submit(
                new FenceJob(
                        device,
                        "list",
                        null,
                        device.timeoutMs("list", timeoutMs),
                        nowNs,
                        received));
    }

    /**
     * Checks the target against the host list, or queries its status if the device cannot list its
     * hosts.
     */
    private void checkListed(
            FenceDevice device,
            String target,
            HostList listed,
            long timeoutMs,
            Consumer<Eligibility> callback) {
        if (listed.hosts.isEmpty()) {
            checkStatus(device, target, timeoutMs, callback);
            return;
        }
        String name = device.alias(target).orElse(target);
        boolean can = HostNames.contains(listed.hosts.get(), name);
        callback.accept(eligible(can, "the node is not in its host list"));
    }

    private void checkStatus(
            FenceDevice device, String target, long timeoutMs, Consumer<Eligibility> callback) {
        submit(
                new FenceJob(
                        device,
                        "status",
                        target,
                        device.timeoutMs("status", timeoutMs),
                        nowNs,
                        answer -> {
                            boolean can = !answer.timedOut() && isPowerState(answer.status());
                            callback.accept(
                                    eligible(
                                            can,
                                            "it cannot report the node's status: "
                                                    + answer.text()));
                        }));
    }

    /** Returns whether the exit status is a power state: 0 is on, 2 is off. */
    private static boolean isPowerState(int status) {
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

    private void onAgentExit(long run, FenceAgentResult answer) {
        for (FenceJob job : List.copyOf(jobs)) {
            if (job.run == run && job.finishAttempt(answer, nowNs)) {
                jobs.remove(job);
                job.callback.accept(answer);
            }
        }
    }

    /** Starts the jobs that are due and whose device has capacity, off and reboot actions first. */
    private void startDueJobs() {
        FenceJob next = nextJob();
        while (next != null) {
            long leftMs = next.startAttempt(runs, nowNs);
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
