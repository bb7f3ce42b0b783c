package io.aplomb.platform.file;

import io.aplomb.base.Suggestions;
import io.aplomb.base.yaml.YamlReader;
import io.aplomb.platform.job.Schedule;
import io.aplomb.platform.model.Deployment;
import io.aplomb.platform.model.Platform;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TreeSet;

/** The reader of an application's commands, workers, jobs and static files. Not thread-safe. */
record DeploymentReader(YamlReader yaml, Value application) {
    private static final int STATIC_PORT_OFFSET = 1000;

    Deployment read(int port) {
        require(application.has("files"), "build", "'files'", "add 'files' with a directory");
        require(
                application.has("files"),
                "dependencies",
                "'files'",
                "add 'files' with a directory");
        require(application.has("release"), "lock-timeout", "'release'", "remove it");
        require(application.has("static"), "static-port", "'static'", "remove it");
        require(application.has("static"), "static-max-age", "'static'", "remove it");
        require(
                application.has("files") || application.text("php").orElse("/").startsWith("/"),
                "php",
                "'files' for a relative directory",
                "add 'files', or write an absolute path");
        int staticPort = application.count("static-port", port + STATIC_PORT_OFFSET);
        require(staticPort <= ApplicationReader.MAX_PORT, "static", "a port", "add 'static-port'");
        return new Deployment(
                application.get("dependencies").map(DeploymentReader::dependencies),
                application.get("build").map(DeploymentReader::build),
                application.text("release"),
                application.get("lock-timeout").map(_ -> application.count("lock-timeout", 0)),
                application.text("mask"),
                application.children("workers").entrySet().stream()
                        .map(each -> worker(each.getKey(), each.getValue()))
                        .toList(),
                application.children("jobs").entrySet().stream()
                        .map(each -> job(each.getKey(), each.getValue()))
                        .toList(),
                application
                        .get("static")
                        // The web server of a PHP instance also serves the static files.
                        .filter(_ -> !application.has("php"))
                        .map(_ ->
                                new Deployment.StaticFiles(
                                        application.pairs("static"), staticPort)),
                application.texts("extensions"),
                application.texts("packages"),
                application.texts("requires"),
                application
                        .get("limits")
                        .map(it -> new Deployment.Limits(it.text("memory"), it.text("cpu")))
                        .orElse(Deployment.Limits.NONE),
                new WritableReader(yaml, application).read());
    }

    /** Checks that the platform has what these keys need. */
    void check(Platform platform) {
        require(
                platform.database()
                        .filter(each ->
                                switch (each.engine()) {
                                    case POSTGRESQL -> true;
                                    case MARIADB, MYSQL, GALERA, VALKEY -> false;
                                })
                        .isPresent(),
                "extensions",
                "a PostgreSQL database",
                "remove it");
        require(platform.entry().balanced(), "static", "a balancer", "remove it");
        String prefix = application.text("path").orElse("").replaceFirst("/?$", "/");
        require(
                application.pairs("static").keySet().stream()
                        .allMatch(each -> each.startsWith(prefix)),
                "static",
                "paths below the application's",
                "begin them with " + prefix);
        for (String directory : application.pairs("static").values()) {
            if (directory.startsWith("$")) {
                require(
                        platform.files().isPresent(),
                        "static",
                        "shared files for " + directory,
                        "add the section 'files'");
            } else if (!directory.startsWith("/")) {
                require(
                        application.has("files"),
                        "static",
                        "'files' for " + directory,
                        application.has("image")
                                ? "let the image serve it, or write a directory in ${FILES}"
                                : "add 'files', or write an absolute path");
            }
        }
    }

    private void require(boolean holds, String key, String what, String advice) {
        if (!holds && application.has(key)) {
            yaml.error(application.at(key), "'%s' needs %s".formatted(key, what), advice);
        }
    }

    private static Deployment.Dependencies dependencies(Value value) {
        return new Deployment.Dependencies(
                new Deployment.BuildCommand(value.text("run").orElse(""), value.texts("variables")),
                value.texts("inputs"),
                value.texts("keep"));
    }

    /** A plain command may read any variable, as tools that write them into assets do. */
    private static Deployment.BuildCommand build(Value value) {
        return new Deployment.BuildCommand(
                value.text("run").orElse(""),
                value.text().isEmpty() ? value.texts("variables") : List.of("*"));
    }

    private Deployment.Worker worker(String name, Value value) {
        if (value.flag("single", false) && value.count("count", 1) > 1) {
            yaml.error(
                    value.at("count"),
                    "a single worker cannot have a count",
                    "remove 'count' or 'single'");
        }
        return new Deployment.Worker(
                name,
                value.text("command").orElse(""),
                value.flag("single", false),
                value.count("count", 1),
                value.text("health"),
                value.count("stop-timeout", 45));
    }

    private Deployment.Job job(String name, Value value) {
        String schedule = value.text("schedule").orElse("* * * * *");
        String zone = value.text("time-zone").orElse("UTC");
        try {
            var _ = new Schedule(schedule, ZoneOffset.UTC);
        } catch (IllegalArgumentException invalid) {
            yaml.error(
                    value.at("schedule"),
                    String.valueOf(invalid.getMessage()),
                    "write minute, hour, day, month and weekday, such as \"30 3 * * *\"");
        }
        if (!ZoneId.getAvailableZoneIds().contains(zone)) {
            yaml.error(
                    value.at("time-zone"),
                    "there is no time zone '%s'".formatted(zone),
                    "write a name such as "
                            + Suggestions.nearest(zone, new TreeSet<>(ZoneId.getAvailableZoneIds()))
                                    .orElse("Europe/Paris"));
        }
        return new Deployment.Job(
                name,
                value.text("command").orElse(""),
                schedule,
                zone,
                value.count("timeout", 3600));
    }
}
