package io.aplomb.doctor.facts;

import java.util.List;

/**
 * A process that has to do with availability.
 *
 * @param name of its file, {@code haproxy}
 * @param part what it is of Aplomb
 * @param files configurations that it was started with, absolute
 * @param openFiles how many it may have open; {@link Long#MAX_VALUE} for no limit
 * @param processes how many its user may have; {@link Long#MAX_VALUE} for no limit
 * @param swappedBytes of its memory that are on a disk
 * @param unit of systemd that it belongs to, {@code haproxy.service}; empty for none
 */
public record Program(
        int pid,
        String name,
        Part part,
        List<String> files,
        long openFiles,
        long processes,
        long swappedBytes,
        String unit) {

    /** Keeps a copy. */
    public Program {
        files = List.copyOf(files);
    }

    /** Parts of Aplomb, and what is none. */
    public enum Part {
        PROXY,
        VRRP,
        DAEMON,
        OTHER,
        /** Another product. */
        FOREIGN;

        /** Whether it is Aplomb's. */
        public boolean own() {
            return this != FOREIGN;
        }
    }
}
