package io.aplomb.doctor.facts;

import java.util.List;

/**
 * A running process that is relevant to availability.
 *
 * @param name the executable's name, such as {@code haproxy}
 * @param part the Aplomb component that it runs
 * @param files the absolute paths of the configurations it was started with
 * @param openFiles its open file limit; {@link Long#MAX_VALUE} if unlimited
 * @param processes its user's process limit; {@link Long#MAX_VALUE} if unlimited
 * @param swappedBytes the amount of its memory that is swapped out
 * @param unit its systemd unit, such as {@code haproxy.service}; empty if there is none
 */
public record ProcessInfo(
        int pid,
        String name,
        Part part,
        List<String> files,
        long openFiles,
        long processes,
        long swappedBytes,
        String unit) {

    public ProcessInfo {
        files = List.copyOf(files);
    }

    /** The Aplomb component that a process runs, if any. */
    public enum Part {
        PROXY,
        VRRP,
        DAEMON,
        OTHER,
        /** Another product. */
        FOREIGN;

        /** Returns whether the process belongs to Aplomb. */
        public boolean isAplomb() {
            return this != FOREIGN;
        }
    }
}
