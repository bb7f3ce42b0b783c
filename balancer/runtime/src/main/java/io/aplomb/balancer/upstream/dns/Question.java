package io.aplomb.balancer.upstream.dns;

import java.util.List;

/** A DNS question: a name and a record type. */
record Question(String name, Type type) {

    /** The supported record types (RFC 1035, RFC 3596, RFC 2782). */
    enum Type {
        A,
        AAAA,
        SRV;

        /** Returns the address record types, the preferred one first. */
        static List<Type> families(boolean v4First) {
            return v4First ? List.of(A, AAAA) : List.of(AAAA, A);
        }
    }
}
