package io.aplomb.balancer.upstream.balance;

import java.util.function.Function;

/**
 * Factory for the algorithms, with one method per {@code balance} keyword. Each call returns a new
 * instance.
 */
public final class Balancers {

    /**
     * Time after which {@code lblc} and {@code lblcr} expire an unused key: one day, as in IPVS.
     */
    public static final long DEFAULT_LOCALITY_EXPIRE_MS = 24L * 60 * 60 * 1000;

    private Balancers() {}

    /** Creates the {@code roundrobin} algorithm. */
    public static <C extends Candidate> Balancer<C> roundRobin() {
        return new DeadlineRoundRobinBalancer<>();
    }

    /** Creates the {@code smooth-rr} algorithm. */
    public static <C extends Candidate> Balancer<C> smoothRoundRobin() {
        return new RoundRobinBalancer<>();
    }

    /** Creates the {@code static-rr} algorithm. */
    public static <C extends Candidate> Balancer<C> staticRoundRobin() {
        return new StaticRoundRobinBalancer<>();
    }

    /** Creates the {@code leastconn} algorithm. */
    public static <C extends Candidate> Balancer<C> leastConnections() {
        return new LeastLoadBalancer<>(LeastLoadBalancer.Rule.LEAST_CONNECTIONS);
    }

    /** Creates {@code sed}, the shortest expected delay algorithm of IPVS. */
    public static <C extends Candidate> Balancer<C> shortestExpectedDelay() {
        return new LeastLoadBalancer<>(LeastLoadBalancer.Rule.SHORTEST_EXPECTED_DELAY);
    }

    /** Creates {@code nq}, the never queue algorithm of IPVS. */
    public static <C extends Candidate> Balancer<C> neverQueue() {
        return new LeastLoadBalancer<>(LeastLoadBalancer.Rule.NEVER_QUEUE);
    }

    /** Creates {@code least-time}, based on the response times that the owner measures. */
    public static <C extends Candidate> Balancer<C> leastTime(Function<C, MovingAverage> times) {
        return new LeastTimeBalancer<>(times);
    }

    /**
     * Creates {@code load-header}, based on the load percentages that the owner reads from
     * responses.
     */
    public static <C extends Candidate> Balancer<C> reportedLoad(Function<C, MovingAverage> loads) {
        return new ReportedLoadBalancer<>(loads);
    }

    /** Creates the {@code first} algorithm. */
    public static <C extends Candidate> Balancer<C> first() {
        return new FirstBalancer<>();
    }

    /**
     * Creates the {@code hash-type map-based} algorithm for {@code source}, {@code destination},
     * {@code uri}, {@code url_param}, {@code hdr}, {@code rdp-cookie} and {@code hash}. The caller
     * sets the key of each selection (see {@link BalanceKeys}).
     */
    public static <C extends Candidate> Balancer<C> mapHash(KeyHash keyHash) {
        return new MapHashBalancer<>(keyHash);
    }

    /**
     * Creates the {@code hash-type consistent} algorithm.
     *
     * @param balanceFactorPercent {@code hash-balance-factor}: above 100, or 0 for no bound
     */
    public static <C extends Candidate> Balancer<C> consistentHash(
            KeyHash keyHash, int balanceFactorPercent) {
        return new ConsistentHashBalancer<>(keyHash, checkedFactor(balanceFactorPercent));
    }

    /** Creates nginx's {@code ip-hash} algorithm. The caller sets the client address as the key. */
    public static <C extends Candidate> Balancer<C> addressHash() {
        return new ProbingHashBalancer<>(new WeightedProbeSequence.OfAddress());
    }

    /** Creates {@code hash-type memcached}, which is nginx's {@code hash KEY}. */
    public static <C extends Candidate> Balancer<C> memcachedHash() {
        return new ProbingHashBalancer<>(new WeightedProbeSequence.OfKey());
    }

    /** Creates {@code hash-type ketama}, which is nginx's {@code hash KEY consistent}. */
    public static <C extends Candidate> Balancer<C> ketamaHash() {
        return new ProbingHashBalancer<>(new KetamaProbeSequence());
    }

    /**
     * Creates the {@code random(draws)} algorithm.
     *
     * @param balanceFactorPercent {@code hash-balance-factor}: above 100, or 0 for no bound
     */
    public static <C extends Candidate> Balancer<C> random(int draws, int balanceFactorPercent) {
        if (draws < 1) {
            throw new IllegalArgumentException("random needs at least one draw, got " + draws);
        }
        return new RandomBalancer<>(draws, checkedFactor(balanceFactorPercent));
    }

    /**
     * Creates {@code lblc}, locality-based least connection. It uses the same keys as the hash
     * algorithms.
     */
    public static <C extends Candidate> Balancer<C> locality(long expireAfterMs) {
        return new LocalityBalancer<>(false, expireAfterMs);
    }

    /** Creates {@code lblcr}, locality-based least connection with replication. */
    public static <C extends Candidate> Balancer<C> replicatedLocality(long expireAfterMs) {
        return new LocalityBalancer<>(true, expireAfterMs);
    }

    private static int checkedFactor(int percent) {
        if (percent != 0 && percent <= 100) {
            throw new IllegalArgumentException(
                    "hash-balance-factor must be 0 or above 100, got " + percent);
        }
        return percent;
    }
}
