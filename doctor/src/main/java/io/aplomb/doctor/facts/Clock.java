package io.aplomb.doctor.facts;

import java.util.List;

/**
 * The clock of a machine.
 *
 * @param synchronised whether the kernel was told lately how much it is off (adjtimex(2))
 * @param keepers programs that run and keep it right, {@code chronyd}
 */
public record Clock(boolean synchronised, List<String> keepers) {
    /** Keeps a copy. */
    public Clock {
        keepers = List.copyOf(keepers);
    }
}
