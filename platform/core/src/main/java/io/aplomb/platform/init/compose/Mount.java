package io.aplomb.platform.init.compose;

import io.aplomb.api.platform.WritablePaths;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.ProjectFiles;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An item of a service's {@code volumes}, in either of its forms.
 *
 * @param source the name of the volume or the path on the host; empty for an anonymous volume
 */
record Mount(Element element, String type, String source, String target, boolean isReadOnly) {
    private static final String BIND = "bind";

    static Mount read(Element item) {
        if (item.isMap()) {
            return new Mount(
                    item,
                    field(item, "type"),
                    field(item, "source"),
                    field(item, "target").replaceFirst("(?<=.)/$", ""),
                    field(item, "read_only").equals("true"));
        }
        List<String> parts = List.of(item.text().split(":", -1));
        String source = parts.size() == 1 ? "" : parts.getFirst();
        return new Mount(
                item,
                source.matches("(?s)[./~].*") ? BIND : "volume",
                source,
                parts.get(Math.min(1, parts.size() - 1)).replaceFirst("(?<=.)/$", ""),
                parts.size() > 2 && List.of(parts.get(2).split(",", -1)).contains("ro"));
    }

    private static String field(Element item, String key) {
        return item.get(key).map(Element::text).orElse("");
    }

    /** Converts the volumes of the services that become one application. */
    static void addAll(List<Service> services, ProjectFiles files, Inferred inferred) {
        Map<String, Mount> byTarget = new LinkedHashMap<>();
        Map<String, Mount> bySource = new LinkedHashMap<>();
        List<Mount> kept =
                services.stream()
                        .flatMap(service -> service.element().items("volumes").stream())
                        .map(Mount::read)
                        .filter(mount -> mount.isShared(files, inferred))
                        .sorted(Comparator.comparing(Mount::target))
                        .toList();
        for (Mount mount : kept) {
            if (!byTarget.computeIfAbsent(mount.target, _ -> mount).source.equals(mount.source)
                    || (!mount.source.isEmpty()
                            && !bySource.computeIfAbsent(mount.source, _ -> mount)
                                    .target
                                    .equals(mount.target))) {
                mount.element.refuse(
                        "all containers of an application have the same directories, each at one path",
                        "mount each volume at the same path everywhere");
            }
            if (mount.outer(kept).isEmpty()) {
                inferred.application().add("shared", mount.target, mount.element.position());
            }
        }
    }

    private List<Mount> outer(List<Mount> all) {
        return all.stream()
                .filter(other ->
                        !other.target.equals(target)
                                && WritablePaths.contains(other.target, target))
                .toList();
    }

    private boolean isShared(ProjectFiles files, Inferred inferred) {
        if (type.equals("tmpfs") || (source.isEmpty() && target.matches("/(var/)?tmp"))) {
            inferred.application().add("scratch", target, element.position());
        } else if (target.matches("/etc/(localtime|timezone)")) {
            inferred.note(
                    element.position(),
                    "left out: %s; the variable TZ sets a time zone".formatted(target));
        } else if (source.matches(".*/(docker|podman)\\.sock")) {
            element.refuse(
                    "Docker's socket cannot be converted: the machines run no Docker, and it would give the rights of root",
                    "remove it if the application works without");
        } else if (!type.matches("volume|bind") || !target.matches("(/[\\w.+@-]+)+")) {
            element.refuse(
                    "this is no volume or directory at an absolute path without spaces",
                    "correct or remove it");
        } else if (type.equals(BIND)
                && (isReadOnly
                        || isFile(files)
                        || source.matches("/(dev|proc|sys|run|var/run)(/.*)?"))) {
            element.refuse(
                    "%s comes from a file of the host, and a container gets only its image and the shared files"
                            .formatted(target),
                    "put it into an image of your own, or give its settings in variables");
        } else {
            if (type.equals(BIND)) {
                inferred.note(
                        element.position(),
                        "the files in %s are not copied to the shared files".formatted(source));
            }
            return true;
        }
        return false;
    }

    /** The source of a published file often does not exist yet. */
    private boolean isFile(ProjectFiles files) {
        return files.isFile(source)
                || (element.isMap() && element.get("content").isPresent())
                || (files.list(source).isEmpty()
                        && target.matches(".*/[^/]+\\.[A-Za-z]{2,6}|.*/\\.env"));
    }
}
