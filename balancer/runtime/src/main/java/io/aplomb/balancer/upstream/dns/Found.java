package io.aplomb.balancer.upstream.dns;

import io.aplomb.base.net.IpAddress;
import java.util.List;

/** What one record says. */
sealed interface Found {

    /** What a record stays the same by, when an answer changes what else it says. */
    Object identity();

    /** Of an A or AAAA record. */
    record Address(IpAddress address) implements Found {
        @Override
        public Object identity() {
            return address;
        }
    }

    /**
     * Of an SRV record.
     *
     * @param weight 0 to 65535
     * @param additional the addresses of its target that came with it
     */
    record Service(String target, int port, int weight, List<IpAddress> additional)
            implements Found {
        public Service {
            additional = List.copyOf(additional);
        }

        @Override
        public Object identity() {
            return target + ":" + port;
        }
    }
}
