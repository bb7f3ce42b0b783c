package io.aplomb.platform.init.compose;

import io.aplomb.base.Suggestions;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.Section;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The account of all keys of a service that becomes part of the application. Each is converted here
 * or elsewhere, or named in a note, or refused.
 */
record ServiceKeys(Service service, Inferred inferred) {
    /**
     * The keys that other classes convert, and those that arrange what the platform does anyway.
     */
    private static final List<String> CONVERTED =
            List.of(
                    "image",
                    "command",
                    "entrypoint",
                    "environment",
                    "env_file",
                    "volumes",
                    "tmpfs",
                    "ports",
                    "expose",
                    "healthcheck",
                    "depends_on",
                    "secrets",
                    "scale",
                    "deploy",
                    "mem_limit",
                    "cpus",
                    "stop_grace_period",
                    "read_only",
                    "restart",
                    "networks",
                    "container_name",
                    "hostname",
                    "init",
                    "pull_policy",
                    "profiles");

    /** The keys without which the application is likely to fail, with the reasons. */
    private static final Map<String, String> REFUSED =
            Map.of(
                    "privileged", "a container has no rights on its machine",
                    "devices", "a container gets no device",
                    "gpus", "a container gets no device",
                    "pid", "a container sees only its own processes",
                    "volumes_from", "name the volumes in this service",
                    "configs", "a container gets only its image and the shared files",
                    "working_dir", "a container starts in the directory that its image names",
                    "post_start", "a container runs one command");

    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,13}(?:\\.[0-9]{1,9})?) ?([kmg]?)b?");
    private static final Pattern DURATION =
            Pattern.compile("(?=.)(?:([0-9]{1,4})h)?(?:([0-9]{1,4})m)?(?:([0-9]{1,5})s)?");
    private static final int MIN_STOP_S = 10;
    private static final int MAX_STOP_S = 90;

    /** Names the keys that have no counterpart. */
    void check() {
        service.element()
                .entries()
                .forEach((key, value) -> {
                    if (REFUSED.containsKey(key)
                            && !value.isNull()
                            && (value.isList() || !value.text().equals("false"))) {
                        value.refuse(
                                "'%s' cannot be converted: %s".formatted(key, REFUSED.get(key)),
                                "remove it if the application works without");
                    } else if (!CONVERTED.contains(key) && !key.startsWith("x-")) {
                        inferred.note(
                                value.position(),
                                "left out: '%s', for which the platform has no counterpart%s"
                                        .formatted(
                                                key,
                                                key.length() < 6
                                                        ? ""
                                                        : Suggestions.nearest(key, CONVERTED)
                                                                .map(
                                                                        "; did you mean '%s'?"
                                                                                ::formatted)
                                                                .orElse("")));
                    }
                });
        service.element()
                .get("deploy")
                .map(Element::entries)
                .orElse(Map.of())
                .forEach((key, value) -> {
                    if (!key.matches("replicas|restart_policy")
                            && !(key.equals("resources") && value.get("reservations").isEmpty())) {
                        inferred.note(
                                value.position(),
                                "left out: '%s' of 'deploy', except for limits".formatted(key));
                    }
                });
    }

    /** Converts {@code stop_grace_period}, for the application or for a worker. */
    void stopTimeout(Section section) {
        service.element()
                .get("stop_grace_period")
                .ifPresent(value -> {
                    Matcher parts = DURATION.matcher(value.text());
                    if (!parts.matches()) {
                        value.refuse(
                                "this is no duration in whole seconds",
                                "write a value such as 1m30s");
                        return;
                    }
                    int seconds = 0;
                    for (int i = 1; i <= parts.groupCount(); i++) {
                        seconds =
                                seconds * 60
                                        + (parts.group(i) == null
                                                ? 0
                                                : Integer.parseInt(parts.group(i)));
                    }
                    if (seconds > MAX_STOP_S) {
                        inferred.note(
                                value.position(),
                                "a program gets at most %d s to stop".formatted(MAX_STOP_S));
                    }
                    section.put(
                            "stop-timeout",
                            Integer.toString(Math.clamp(seconds, MIN_STOP_S, MAX_STOP_S)),
                            value.position());
                });
    }

    /** Converts the limits, which then apply to each container of the application. */
    void limits() {
        limit("mem_limit", "memory")
                .ifPresent(value -> {
                    Matcher size = SIZE.matcher(value.text().toLowerCase(Locale.ROOT));
                    if (size.matches()) {
                        int power = size.group(2).isEmpty() ? 0 : "kmg".indexOf(size.group(2)) + 1;
                        put(
                                value,
                                "memory",
                                new BigDecimal(size.group(1))
                                        .multiply(BigDecimal.valueOf(Math.pow(1024, power - 2))),
                                "M");
                    } else {
                        value.refuse("this is no size", "write a value such as 512m");
                    }
                });
        limit("cpus", "cpus")
                .ifPresent(value -> {
                    if (value.text().matches("[0-9]{0,3}\\.?[0-9]{1,9}")) {
                        put(value, "cpu", new BigDecimal(value.text()).movePointRight(2), "%");
                    } else {
                        value.refuse(
                                "this is no number of processors", "write a value such as 0.5");
                    }
                });
    }

    /** Names the limits of a service whose containers get those of the server. */
    void leaveOutLimits() {
        Stream.concat(limit("mem_limit", "memory").stream(), limit("cpus", "cpus").stream())
                .forEach(value ->
                        inferred.note(
                                value.position(),
                                "left out: this limit; all containers have those of the application"));
    }

    private Optional<Element> limit(String key, String inDeploy) {
        return service.element()
                .get(key)
                .or(() -> service.element().get("deploy", "resources", "limits", inDeploy));
    }

    /** Zero is no limit. */
    private void put(Element value, String key, BigDecimal amount, String unit) {
        if (amount.signum() > 0) {
            inferred.application()
                    .section("limits")
                    .put(key, amount.setScale(0, RoundingMode.CEILING) + unit, value.position());
        }
    }
}
