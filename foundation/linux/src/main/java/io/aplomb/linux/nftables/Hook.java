package io.aplomb.linux.nftables;

/**
 * Netfilter hook to which a base chain is attached.
 *
 * @param priority order among the chains of a hook, lowest first: -100 for destination NAT, 0 for
 *     filters, 100 for source NAT (nft(8), CHAINS)
 * @param accept the chain's policy: true to accept, false to drop
 */
public record Hook(Type type, Point point, int priority, boolean accept) {

    /** Chain type. */
    public enum Type {
        FILTER("filter"),
        NAT("nat"),
        ROUTE("route");

        private final String keyword;

        Type(String keyword) {
            this.keyword = keyword;
        }

        String keyword() {
            return keyword;
        }
    }

    /** Position in the packet path ({@code enum nf_inet_hooks}). */
    public enum Point {
        PREROUTING(0),
        INPUT(1),
        FORWARD(2),
        OUTPUT(3),
        POSTROUTING(4);

        private final int number;

        Point(int number) {
            this.number = number;
        }

        int number() {
            return number;
        }
    }
}
