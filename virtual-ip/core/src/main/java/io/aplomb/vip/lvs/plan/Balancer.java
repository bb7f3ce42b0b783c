package io.aplomb.vip.lvs.plan;

import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.model.VirtualServer.Persistence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Plan for distributing the new connections of one service with nftables. The kernel's connection
 * tracking sends later packets to the same destination and restores the service address in replies.
 *
 * @param destinations by slot; persistent clients keep any of these, while new clients only get
 *     those in the picker
 * @param persistence null for none
 */
public record Balancer(
        Match match,
        Picker picker,
        List<Destination> destinations,
        @Nullable Persistence persistence) {

    public Balancer {
        destinations = List.copyOf(destinations);
    }

    /**
     * Server to which connections are forwarded.
     *
     * @param port 0 to keep the original destination port
     */
    public record Destination(int slot, IpAddress address, int port) {}

    /** Method of selecting the slot for a new connection. */
    public sealed interface Picker {

        /** No server is available, so connections are refused. */
        record Reject() implements Picker {}

        /** Cycles through the slots in order. */
        record RoundRobin(List<Integer> slots) implements Picker {
            public RoundRobin {
                slots = List.copyOf(slots);
            }
        }

        /** Selects a slot at random, weighted by the entry of {@code shares} at the same index. */
        record WeightedRandom(List<Integer> slots, List<Integer> shares) implements Picker {
            public WeightedRandom {
                slots = List.copyOf(slots);
                shares = List.copyOf(shares);
            }

            public int total() {
                return shares.stream().mapToInt(Integer::intValue).sum();
            }
        }

        /** Selects the slot stored in the bucket to which the packet hashes. */
        record Hashed(HashKey key, List<Integer> buckets) implements Picker {
            public Hashed {
                buckets = List.copyOf(buckets);
            }
        }
    }

    /** Packet fields that are hashed. */
    public enum HashKey {
        SOURCE,
        SOURCE_AND_PORT,
        DESTINATION
    }
}
