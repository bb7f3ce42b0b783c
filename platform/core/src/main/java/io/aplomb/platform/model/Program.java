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
            case Php it -> it.files().stream().toList();
            case Image it -> it.isArchive() ? List.of(it.source()) : List.of();
            case Agent it -> it.files().stream().toList();
            case Service _ -> List.of();
        };
    }

    /** A program that can have a release command, workers and jobs. */
    sealed interface WithCommands extends Program {
        /** Returns the local path of the files in whose copy these commands run. */
        Optional<String> files();

        /** Returns the variables that the platform file adds. */
        Map<String, String> environment();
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
            implements WithCommands {}

    /**
     * PHP scripts, run by php-fpm.
     *
     * @param root the document root: on the machines if absolute, and otherwise in the files
     * @param staticDirectories other directories to serve, by the prefix of the requests' paths
     */
    record Php(
            String root,
            Map<String, String> staticDirectories,
            Optional<String> files,
            Map<String, String> environment)
            implements WithCommands {}

    /**
     * An OCI image, run by Podman.
     *
     * @param source a name with a tag or a digest, or the local path of an archive
     * @param line a command that replaces the image's own
     * @param isDockerCompatible whether it gets the users, the ports and the arguments that Docker
     *     would give it
     */
    record Image(
            String source,
            Optional<String> line,
            Map<String, String> environment,
            boolean isDockerCompatible)
            implements WithCommands {
        /** Returns whether a value of the key {@code image} is a local path. */
        public static boolean isArchive(String source) {
            return source.matches("[^@]+\\.tar(\\.gz)?");
        }

        /** Returns whether the image is copied to the machines, and not pulled by them. */
        public boolean isArchive() {
            return isArchive(source);
        }

        /** Returns whether the registry decides which image it is. */
        public boolean isTagged() {
            return !isArchive() && !source.contains("@");
        }

        @Override
        public Optional<String> files() {
            return Optional.empty();
        }
    }

    /** A systemd unit or an init script. */
    record Service(String unit) implements Program {
        /** Returns the unit's name without the optional suffix {@code .service}. */
        public String name() {
            return unit.replaceFirst("\\.service$", "");
        }
    }

    /**
     * An OCF resource agent.
     *
     * @param name such as {@code ocf:heartbeat:apache}
     * @param files the local path of files that its parameters refer to
     */
    record Agent(String name, Map<String, String> parameters, Optional<String> files)
            implements Program {}
}
