package io.aplomb.storage.backup;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The data that a job backs up. Immutable. */
public sealed interface Source {
    /** Returns the text that {@link #parse} accepts. */
    String label();

    /** A replica set of {@code aplomb db}. */
    record Database(String set) implements Source {
        @Override
        public String label() {
            return "db:" + set;
        }
    }

    /** A volume of {@code aplomb volume}, which is read where the cluster mounts it. */
    record SharedVolume(String name) implements Source {
        @Override
        public String label() {
            return "volume:" + name;
        }
    }

    /** A directory that all of the nodes see. */
    record Directory(List<String> nodes, String path) implements Source {
        /** Copies the list. */
        public Directory {
            nodes = List.copyOf(nodes);
        }

        @Override
        public String label() {
            return String.join(",", nodes) + ":" + path;
        }
    }

    /** The cluster's configuration, configuration files and secrets. */
    record Cluster() implements Source {
        @Override
        public String label() {
            return "cluster";
        }
    }

    /** Parses {@code cluster}, {@code db:SET}, {@code volume:NAME} or {@code NODE,...:PATH}. */
    static Optional<Source> parse(String text) {
        Matcher parts = Pattern.compile("([\\w.-]+(?:,[\\w.-]+)*):(\\P{Cntrl}+)").matcher(text);
        if (!parts.matches()) {
            return text.equals("cluster") ? Optional.of(new Cluster()) : Optional.empty();
        }
        String subject = parts.group(2).replaceFirst("/+$", "");
        if (subject.startsWith("/") && !(subject + "/").contains("/../")) {
            return Optional.of(new Directory(List.of(parts.group(1).split(",")), subject));
        }
        return switch (subject.matches("[\\w.-]+") ? parts.group(1) : "") {
            case "db" -> Optional.of(new Database(subject));
            case "volume" -> Optional.of(new SharedVolume(subject));
            default -> Optional.empty();
        };
    }
}
