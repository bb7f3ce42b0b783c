package io.aplomb.balancer.upstream.balance;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code lblc} and {@code lblcr}, the Linux IPVS schedulers of the same names. A key
 * stays with its assigned server, or set of servers, until that is overloaded.
 *
 * <p><b>lblc.</b> A new key is assigned to the server with the least load relative to its weight.
 * The key moves to the least loaded server if its own is gone, or has more connections than its
 * weight while another has fewer than half its weight.
 *
 * <p><b>lblcr.</b> A key has a set of servers and goes to the least loaded member. If that one is
 * overloaded in the same sense, the least loaded server overall joins the set. A set of several
 * servers that has not grown for {@link #SHRINK_AFTER_MS} loses its most loaded member.
 *
 * <p>A key is removed when it has been unused for the expiry time, or when it is the least recently
 * used of more than {@link #MAX_KEYS}. A request without a key goes to the least loaded server.
 */
final class LocalityBalancer<C extends Candidate> implements Balancer<C> {

    /** Maximum number of keys; at about 200 bytes each, a full table takes about 13 MB. */
    static final int MAX_KEYS = 65_536;

    /** Time without growth after which a set loses a server: one day, the IPVS default. */
    static final long SHRINK_AFTER_MS = 24L * 60 * 60 * 1000;

    private final boolean replicated;
    private final long expireAfterMs;
    private final LeastLoadBalancer<C> leastLoad =
            new LeastLoadBalancer<>(LeastLoadBalancer.Rule.LEAST_CONNECTIONS);
    private final LinkedHashMap<ByteBuffer, Assignment> assignments =
            new LinkedHashMap<>(16, 0.75f, true);
    private Map<Integer, C> servers = Map.of();

    /** The ids of the servers assigned to one key. */
    private static final class Assignment {
        final List<Integer> serverIds = new ArrayList<>(1);
        long lastUseMs;
        long lastGrowthMs;
    }

    LocalityBalancer(boolean replicated, long expireAfterMs) {
        this.replicated = replicated;
        this.expireAfterMs = expireAfterMs;
    }

    @Override
    public void update(List<? extends C> candidates) {
        leastLoad.update(candidates);
        var next = new HashMap<Integer, C>();
        for (C candidate : UsableCandidates.<C>of(candidates)) {
            next.put(candidate.id(), candidate);
        }
        servers = next;
    }

    @Override
    public @Nullable C pick(Selection selection) {
        expire(selection.nowMs());
        if (!selection.hasKey()) {
            return leastLoad.pick(selection);
        }
        int from = selection.keyOffset();
        byte[] bytes = Arrays.copyOfRange(selection.keyBytes(), from, from + selection.keyLength());
        Assignment assignment =
                assignments.computeIfAbsent(ByteBuffer.wrap(bytes), key -> new Assignment());
        assignment.lastUseMs = selection.nowMs();
        C assigned = bestAssigned(assignment, selection);
        return assigned != null && !overloaded(assigned)
                ? shrinkIfDue(assignment, assigned, selection)
                : reassign(assignment, assigned, selection);
    }

    private void expire(long nowMs) {
        var oldestFirst = assignments.values().iterator();
        while (oldestFirst.hasNext()) {
            boolean expired = nowMs - oldestFirst.next().lastUseMs >= expireAfterMs;
            if (!expired && assignments.size() <= MAX_KEYS) {
                return;
            }
            oldestFirst.remove();
        }
    }

    private @Nullable C bestAssigned(Assignment assignment, Selection selection) {
        assignment.serverIds.removeIf(id -> !servers.containsKey(id));
        C best = null;
        for (Integer id : assignment.serverIds) {
            C server = servers.get(id);
            if (server != null
                    && !selection.avoids(server)
                    && (best == null || compareLoad(server, best) < 0)) {
                best = server;
            }
        }
        return best;
    }

    private static int compareLoad(Candidate one, Candidate other) {
        return Long.compare(
                (long) one.activeConnections() * other.effectiveWeight(),
                (long) other.activeConnections() * one.effectiveWeight());
    }

    private boolean overloaded(C server) {
        return scaledConnections(server) > server.effectiveWeight() && halfIdleServerExists();
    }

    private boolean halfIdleServerExists() {
        for (C server : servers.values()) {
            if (scaledConnections(server) * 2 < server.effectiveWeight()) {
                return true;
            }
        }
        return false;
    }

    private static long scaledConnections(Candidate server) {
        return (long) server.activeConnections() * Candidate.WEIGHT_SCALE;
    }

    private C shrinkIfDue(Assignment assignment, C assigned, Selection selection) {
        if (assignment.serverIds.size() > 1
                && selection.nowMs() - assignment.lastGrowthMs >= SHRINK_AFTER_MS) {
            Integer mostLoaded = mostLoaded(assignment);
            assignment.serverIds.removeIf(mostLoaded::equals);
            assignment.lastGrowthMs = selection.nowMs();
        }
        return assigned;
    }

    private Integer mostLoaded(Assignment assignment) {
        Integer most = assignment.serverIds.getFirst();
        for (Integer id : assignment.serverIds) {
            C server = servers.get(id);
            C best = servers.get(most);
            if (server != null && best != null && compareLoad(server, best) > 0) {
                most = id;
            }
        }
        return most;
    }

    private @Nullable C reassign(Assignment assignment, @Nullable C assigned, Selection selection) {
        C chosen = leastLoad.pick(selection);
        if (chosen == null) {
            return assigned;
        }
        if (!replicated) {
            assignment.serverIds.clear();
        }
        if (!assignment.serverIds.contains(chosen.id())) {
            assignment.serverIds.add(chosen.id());
            assignment.lastGrowthMs = selection.nowMs();
        }
        return chosen;
    }

    int keys() {
        return assignments.size();
    }
}
