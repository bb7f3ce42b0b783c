package io.aplomb.cluster.fence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Execution of one fencing request.
 *
 * <pre>
 *  Levels come from the topology; without one, each device is a level of its own.
 *    level 1: device a, then b ... all succeed -&gt; the node is fenced
 *             one fails                        -&gt; level 2 ... no level left -&gt; failure
 *  A reboot by several devices of one level runs "off" on all, then "on" on all. The node
 *  is fenced once all are off, whatever the result of "on".
 * </pre>
 */
final class FencingRun {

    private static final String ON = "on";
    private static final String OFF = "off";
    private static final String REBOOT = "reboot";

    private final FencerStateMachine core;
    private final FenceRequest first;
    private final double random;
    private final List<FenceRequest> joined = new ArrayList<>();
    private final List<String> reasons = new ArrayList<>();

    /** Names of the devices that succeeded, for the fencing history. */
    private final List<String> succeededDevices = new ArrayList<>();

    private List<List<String>> levels = List.of();
    private int level;
    private int device;

    /** True during the "on" phase of a reboot by several devices. */
    private boolean switchingOn;

    private boolean delayed;
    private boolean ended;
    private @Nullable FenceJob job;

    FencingRun(FencerStateMachine core, FenceRequest request, double random) {
        this.core = core;
        this.first = request;
        this.random = random;
        joined.add(request);
    }

    FenceRequest request() {
        return first;
    }

    boolean isFor(String target, String action) {
        return first.target().equalsIgnoreCase(target) && first.action().equals(action);
    }

    /** Merges a duplicate request into this run, so that the node is fenced only once. */
    void join(FenceRequest request) {
        joined.add(request);
    }

    void start() {
        List<FenceLevel> topology = core.configuration().levelsFor(first.target());
        if (!topology.isEmpty()) {
            levels = topology.stream().map(FenceLevel::devices).toList();
            next();
        } else if (first.action().equals(ON)) {
            unfence(core.devices(), new ArrayList<>());
        } else {
            levels = core.devices().stream().map(each -> List.of(each.name())).toList();
            next();
        }
    }

    /**
     * Collects the unfencing devices, which must all succeed. If there are none, any device that
     * supports "on" is sufficient.
     */
    private void unfence(List<FenceDevice> rest, List<String> required) {
        if (rest.isEmpty()) {
            levels =
                    required.isEmpty()
                            ? core.devices().stream().map(each -> List.of(each.name())).toList()
                            : List.of(required);
            next();
            return;
        }
        FenceDevice fenceDevice = rest.getFirst();
        core.describe(
                fenceDevice.agent(),
                described -> {
                    FenceMetadata metadata = described.metadata().orElse(FenceMetadata.NONE);
                    List<FenceDevice> others = rest.subList(1, rest.size());
                    if (!metadata.unfences()) {
                        unfence(others, required);
                        return;
                    }
                    core.check(
                            fenceDevice,
                            metadata,
                            first.target(),
                            first.timeoutMs(),
                            eligible -> {
                                if (eligible.can()) {
                                    required.add(fenceDevice.name());
                                }
                                unfence(others, required);
                            });
                });
    }

    /** Ends the run because an operator confirmed that the node is down. */
    void confirmed() {
        if (job != null) {
            core.abort(job);
        }
        end(true, "human", "");
    }

    /** Continues with the current device. */
    private void next() {
        if (ended) {
            return;
        }
        if (level >= levels.size()) {
            end(false, "", reason());
            return;
        }
        List<String> devices = levels.get(level);
        if (device < devices.size()) {
            runDevice(devices.get(device));
        } else if (isSplit() && !switchingOn) {
            switchingOn = true;
            device = 0;
            next();
        } else {
            end(true, String.join(",", succeededDevices), "");
        }
    }

    /** Returns whether the reboot is split into off and on. */
    private boolean isSplit() {
        return first.action().equals(REBOOT) && levels.get(level).size() > 1;
    }

    private void runDevice(String name) {
        Optional<FenceDevice> found = core.device(name);
        if (found.isEmpty()) {
            failed(name, "no such device is available to this node");
            return;
        }
        FenceDevice fenceDevice = found.get();
        core.describe(
                fenceDevice.agent(),
                described -> {
                    if (described.metadata().isEmpty()) {
                        failed(name, described.reason());
                    } else {
                        runDevice(fenceDevice, described.metadata().get());
                    }
                });
    }

    private void runDevice(FenceDevice fenceDevice, FenceMetadata metadata) {
        if (ended) {
            return;
        }
        if (switchingOn) {
            // An unfencing device runs "on" when the node rejoins.
            if (metadata.supports(ON) && !metadata.unfences()) {
                submit(fenceDevice, ON);
            } else {
                succeeded(fenceDevice);
            }
            return;
        }
        if (first.action().equals(ON)) {
            boolean here = first.target().equalsIgnoreCase(core.self());
            if (!metadata.supports(ON) || (metadata.unfencesOnTargetOnly() && !here)) {
                failed(
                        fenceDevice.name(),
                        metadata.supports(ON)
                                ? "it can run 'on' only on the target node"
                                : "it does not support 'on'");
                return;
            }
        }
        core.check(
                fenceDevice,
                metadata,
                first.target(),
                first.timeoutMs(),
                eligible -> {
                    if (eligible.can()) {
                        submit(fenceDevice, actionOf(metadata));
                    } else {
                        failed(fenceDevice.name(), eligible.reason());
                    }
                });
    }

    /** Returns the action to run, substituting off if the reboot is split or unsupported. */
    private String actionOf(FenceMetadata metadata) {
        boolean off = first.action().equals(REBOOT) && (isSplit() || !metadata.supports(REBOOT));
        return off ? OFF : first.action();
    }

    private void submit(FenceDevice fenceDevice, String action) {
        if (ended) {
            return;
        }
        FenceJob newJob =
                new FenceJob(
                        fenceDevice,
                        action,
                        first.target(),
                        fenceDevice.timeoutMs(action, first.timeoutMs()),
                        core.nowNs() + TimeUnit.MILLISECONDS.toNanos(delayMs(fenceDevice, action)),
                        result -> {
                            job = null;
                            if (result.succeeded() || switchingOn) {
                                succeeded(fenceDevice);
                            } else {
                                failed(fenceDevice.name(), action + ": " + result.text());
                            }
                        });
        job = newJob;
        core.submit(newJob);
    }

    private long delayMs(FenceDevice fenceDevice, String action) {
        if (first.delayMs() < 0) {
            return 0;
        }
        long wanted = delayed ? 0 : first.delayMs();
        delayed = true;
        return wanted + fenceDevice.delayMs(action, first.target(), random);
    }

    private void succeeded(FenceDevice fenceDevice) {
        if (!succeededDevices.contains(fenceDevice.name())) {
            succeededDevices.add(fenceDevice.name());
        }
        device++;
        next();
    }

    private void failed(String name, String failure) {
        reasons.add(name + ": " + failure);
        succeededDevices.clear();
        level++;
        device = 0;
        switchingOn = false;
        next();
    }

    private String reason() {
        if (reasons.isEmpty()) {
            return "no device is configured";
        }
        StringJoiner all = new StringJoiner("; ");
        reasons.forEach(all::add);
        return all.toString();
    }

    private void end(boolean succeeded, String by, String failure) {
        if (!ended) {
            ended = true;
            core.finished(this, joined, succeeded, by, failure);
        }
    }
}
