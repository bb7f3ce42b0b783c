package io.aplomb.platform.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The way in which an application's instances run. */
public sealed interface Program {
    /** Returns the local files and directories that must be copied to the machines. */
    default List<String> localPaths() {
        return switch (this) {
            case Tomcat it -> it.hasLocalHome() ? List.of(it.home(), it.war()) : List.of(it.war());
            case Command it -> it.files().stream().toList();
            case Agent it -> it.files().stream().toList();
            case Service _ -> List.of();
        };
    }

    /**
     * A web archive in Apache Tomcat.
     *
     * @param war its local path
     * @param home Tomcat's directory: on the machines if absolute, and otherwise local
     * @param alive the path whose failure restarts Tomcat
     */
    record Tomcat(
            String war,
            String home,
            Optional<String> javaHome,
            Optional<String> javaOptions,
            String alive,
            Map<String, String> environment)
            implements Program {
        /** Returns whether Tomcat itself is copied to the machines. */
        public boolean hasLocalHome() {
            return !home.startsWith("/");
        }
    }

    /**
     * A program that stays in the foreground.
     *
     * @param files the local path of its files
     */
    record Command(String line, Optional<String> files, Map<String, String> environment)
            implements Program {}

    /** A systemd unit or an init script. */
    record Service(String unit) implements Program {}

    /**
     * An OCF resource agent.
     *
     * @param name such as {@code ocf:heartbeat:apache}
     * @param files the local path of files that its parameters refer to
     */
    record Agent(String name, Map<String, String> parameters, Optional<String> files)
            implements Program {}
}
