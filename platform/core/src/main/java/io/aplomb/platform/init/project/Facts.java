package io.aplomb.platform.init.project;

import io.aplomb.base.SourcePosition;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.platform.init.Inferred;
import io.aplomb.platform.init.ProjectFiles;
import io.aplomb.platform.init.Site;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The named values that the rules have found in a project. The first value of a name stays. Not
 * thread-safe.
 */
final class Facts {
    private static final Pattern REFERENCE = Pattern.compile("\\{\\{(?:(random|ask):)?([\\w-]+)}}");

    private final ProjectFiles files;
    private final Map<String, String> values =
            new HashMap<>(Map.of("url", Site.URL, "host", Site.HOST, "hosts", Site.HOSTS));
    private final Map<String, Optional<String>> texts = new HashMap<>();

    /** A condition that holds, with its place and the named groups of its expression. */
    record Match(Optional<SourcePosition> position, Map<String, String> groups) {}

    Facts(ProjectFiles files) {
        this.files = files;
    }

    void define(String name, String value) {
        values.putIfAbsent(name, value);
    }

    /**
     * Tests a condition.
     *
     * @param subject {@code $NAME}, or paths in which {@code *} stands for a part of one name
     * @param expression a regular expression, or nothing if the subject need only exist
     */
    Optional<Match> find(String subject, String expression) {
        Pattern pattern = Pattern.compile(expression, Pattern.MULTILINE);
        if (subject.startsWith("$")) {
            return Optional.ofNullable(values.get(subject.substring(1)))
                    .filter(value -> pattern.matcher(value).find())
                    .map(_ -> new Match(Optional.empty(), Map.of()));
        }
        return Stream.of(subject.split(" +", -1))
                .flatMap(glob -> paths("", List.of(glob.split("/", -1))))
                .flatMap(path ->
                        (expression.isEmpty()
                                        ? Optional.of(existence(path))
                                        : search(path, pattern))
                                .stream())
                .findFirst();
    }

    private Stream<String> paths(String directory, List<String> parts) {
        String part = parts.getFirst();
        Pattern name = Pattern.compile(Pattern.quote(part).replace("*", "\\E.*\\Q"));
        return (part.contains("*")
                        ? files.list(directory).stream()
                                .filter(each ->
                                        !each.startsWith(".") && name.matcher(each).matches())
                        : Stream.of(part))
                .map(each -> directory + each)
                .flatMap(path ->
                        parts.size() > 1
                                ? paths(path + "/", parts.subList(1, parts.size()))
                                : Stream.of(path).filter(files::isFile));
    }

    private static Match existence(String path) {
        return new Match(Optional.of(SourcePosition.ofFile(path)), Map.of());
    }

    private Optional<Match> search(String path, Pattern pattern) {
        String text = texts.computeIfAbsent(path, files::text).orElse("");
        Matcher found = pattern.matcher(text);
        if (!found.find()) {
            return Optional.empty();
        }
        Map<String, String> groups = new HashMap<>();
        found.namedGroups().keySet().stream()
                .filter(name -> found.group(name) != null)
                .forEach(name -> groups.put(name, found.group(name)));
        int line = (int) (text.substring(0, found.start()) + ".").lines().count();
        return Optional.of(new Match(Optional.of(new SourcePosition(path, line, 0)), groups));
    }

    /** Returns a text with the values in place of their references, and declares its secrets. */
    String filled(String text, SourcePosition source, Inferred inferred) {
        return REFERENCE
                .matcher(text)
                .replaceAll(found -> {
                    String name = found.group(2);
                    if (found.group(1) == null) {
                        return Matcher.quoteReplacement(values.getOrDefault(name, ""));
                    }
                    String secret = inferred.name() + "-" + name;
                    if (found.group(1).equals("random")) {
                        inferred.platform().add("random-secrets", secret, source);
                    } else {
                        inferred.note(source, "apply asks for the secret " + secret);
                    }
                    return SecretReferences.to(secret);
                });
    }
}
