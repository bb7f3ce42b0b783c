package io.aplomb.balancer.upstream.dns;

import java.util.List;

/** What a name server is asked for. */
record Question(String name, Type type) {

    /** The records that are of use here (RFC 1035, RFC 3596, RFC 2782). */
    enum Type {
        A,
        AAAA,
        SRV;

        /** Those of addresses, the preferred one first. */
        static List<Type> families(boolean v4First) {
            return v4First ? List.of(A, AAAA) : List.of(AAAA, A);
        }
    }
}
