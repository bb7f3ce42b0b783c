package io.aplomb.doctor.facts;

import java.util.List;

/**
 * The synchronization state of a machine's clock.
 *
 * @param synchronised whether the kernel considers the clock synchronized (adjtimex(2))
 * @param keepers the running time daemons, such as {@code chronyd}
 */
public record ClockStatus(boolean synchronised, List<String> keepers) {
    public ClockStatus {
        keepers = List.copyOf(keepers);
    }
}
