package io.aplomb.platform.init.compose;

import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.SourcePosition;
import io.aplomb.platform.init.ProjectFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service of a Compose file.
 *
 * @param image the name of its image, with a tag or a digest; empty if it has none
 * @param environment its variables, including those of {@code env_file}
 */
record Service(String name, Element element, String image, Map<String, Setting> environment) {
    static Service read(String name, Element element, ProjectFiles files) {
        Map<String, Setting> environment = new LinkedHashMap<>();
        element.items("env_file").forEach(each -> environment.putAll(envFile(each, files)));
        element.get("environment")
                .map(Element::pairs)
                .orElse(Map.of())
                .forEach((variable, value) ->
                        value.or(() -> element.variables().value(variable.text()))
                                .ifPresentOrElse(
                                        text ->
                                                environment.put(
                                                        variable.text(), variable.with(text)),
                                        () -> environment.remove(variable.text())));
        return new Service(
                name,
                element,
                element.get("image").map(Element::text).map(Service::tagged).orElse(""),
                Collections.unmodifiableMap(environment));
    }

    private static Map<String, Setting> envFile(Element item, ProjectFiles files) {
        Optional<Element> path = item.isMap() ? item.get("path") : Optional.of(item);
        String file = path.map(Element::text).orElse("").replaceFirst("^\\./", "");
        Optional<String> text = files.text(file);
        if (item.isMap() && item.get("format").isPresent()) {
            item.refuse(
                    "only the default format of an environment file is read", "remove 'format'");
        } else if (text.isEmpty()
                && !(item.isMap()
                        && item.get("required")
                                .filter(it -> it.text().equals("false"))
                                .isPresent())) {
            item.refuse(
                    "there is no file '%s'".formatted(file),
                    "create it, as the application's instructions say");
        }
        return text.map(it -> item.variables().read(file, it)).orElse(Map.of());
    }

    private static String tagged(String image) {
        return image.substring(image.lastIndexOf('/') + 1).contains(":")
                ? image
                : image + ":latest";
    }

    SourcePosition position() {
        return element.position();
    }

    /** Returns the last part of the image's name, such as {@code postgres}. */
    String program() {
        return image.substring(image.lastIndexOf('/') + 1).split("[:@]", 2)[0];
    }

    /** Returns the first of some variables that has a value. */
    Optional<String> variable(String... names) {
        return Stream.of(names)
                .flatMap(each -> Stream.ofNullable(environment.get(each)))
                .map(Setting::text)
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Returns a command in either of its forms. */
    Optional<List<String>> words(String key) {
        return element.get(key)
                .map(each ->
                        each.isList()
                                ? each.items().stream().map(Element::text).toList()
                                : ShellTokenizer.of(each.text()));
    }

    /** Returns the services on which it depends, with the conditions. */
    Map<String, String> dependencies() {
        Map<String, String> conditions = new LinkedHashMap<>();
        for (Element each : element.items("depends_on")) {
            if (each.isMap()) {
                each.entries()
                        .forEach((other, how) ->
                                conditions.put(
                                        other, how.get("condition").map(Element::text).orElse("")));
            } else {
                conditions.put(each.text(), "");
            }
        }
        return conditions;
    }

    /** Returns a regular expression for the names under which other services reach it. */
    String hostPattern() {
        List<String> names = new ArrayList<>(List.of(name));
        Stream.of("container_name", "hostname")
                .flatMap(key -> element.get(key).stream())
                .forEach(each -> names.add(each.text()));
        element.get("networks").filter(Element::isMap).stream()
                .flatMap(networks -> networks.entries().values().stream())
                .flatMap(network -> network.items("aliases").stream())
                .forEach(alias -> names.add(alias.text()));
        return names.stream().map(Pattern::quote).collect(Collectors.joining("|", "(?:", ")"));
    }

    /** Returns whether the file asks for more than one container. */
    boolean isScaled() {
        return element.get("scale")
                .or(() -> element.get("deploy", "replicas"))
                .filter(count -> !count.text().matches("[01]"))
                .isPresent();
    }
}
