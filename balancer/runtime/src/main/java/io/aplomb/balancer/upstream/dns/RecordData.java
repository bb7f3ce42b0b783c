package io.aplomb.balancer.upstream.dns;

import io.aplomb.base.net.IpAddress;
import java.util.List;

/** Data of one DNS record. */
sealed interface RecordData {

    /**
     * Returns the key that identifies the record across responses in which its other data changes.
     */
    Object identity();

    /** An A or AAAA record. */
    record Address(IpAddress address) implements RecordData {
        @Override
        public Object identity() {
            return address;
        }
    }

    /**
     * An SRV record.
     *
     * @param weight 0 to 65535
     * @param additional the target's addresses from the additional section
     */
    record Service(String target, int port, int weight, List<IpAddress> additional)
            implements RecordData {
        public Service {
            additional = List.copyOf(additional);
        }

        @Override
        public Object identity() {
            return target + ":" + port;
        }
    }
}
