package io.aplomb.storage.drbd.config;

import io.aplomb.base.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An option or a section of a configuration file. Immutable.
 *
 * @param arguments the words after the keyword, with their quotes
 */
record Statement(
        String keyword,
        List<String> arguments,
        boolean isSection,
        List<Statement> children,
        SourcePosition position) {
    private static final SourcePosition GENERATED = SourcePosition.ofFile("");

    static Statement option(String keyword, String... arguments) {
        return new Statement(keyword, List.of(arguments), false, List.of(), GENERATED);
    }

    static Statement section(String keyword, List<String> arguments, Statement... children) {
        return new Statement(keyword, arguments, true, List.of(children), GENERATED);
    }

    /** Returns the arguments without quotes, separated by spaces. */
    String value() {
        return String.join(" ", arguments).replace("\"", "");
    }

    Stream<Statement> sections(String name) {
        return children.stream().filter(each -> each.isSection && each.keyword.equals(name));
    }

    Stream<Statement> options(String name) {
        return children.stream().filter(each -> !each.isSection && each.keyword.equals(name));
    }

    /** Returns this section without an option, in itself and in its subsections. */
    Statement without(String option) {
        return withChildren(
                children.stream()
                        .filter(each -> each.isSection || !each.keyword.equals(option))
                        .map(each -> each.without(option))
                        .toList());
    }

    /** Returns this section with an option in a subsection, in place of any other of that name. */
    Statement with(String subsection, Statement option) {
        List<Statement> changed = new ArrayList<>(without(option.keyword).children);
        Optional<Statement> existing = withChildren(changed).sections(subsection).findFirst();
        if (existing.isEmpty()) {
            changed.add(section(subsection, List.of(), option));
        } else {
            Statement old = existing.get();
            changed.set(
                    changed.indexOf(old),
                    old.withChildren(
                            Stream.concat(old.children.stream(), Stream.of(option)).toList()));
        }
        return withChildren(changed);
    }

    private Statement withChildren(List<Statement> changed) {
        return new Statement(keyword, arguments, isSection, changed, position);
    }

    String text() {
        String head =
                Stream.concat(Stream.of(keyword), arguments.stream())
                        .collect(Collectors.joining(" "));
        return isSection
                ? head
                        + " {\n"
                        + children.stream()
                                .map(Statement::text)
                                .collect(Collectors.joining())
                                .indent(4)
                        + "}\n"
                : head + ";\n";
    }
}
