package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Code shared by the commands for all kinds of constraint. */
final class Constraints {

    private static final String REFERENCE = "resource_ref";
    private static final String SET = "resource_set";

    private Constraints() {}

    /** Implements {@code config} for one kind of constraint. */
    static PcsResult config(Invocation call, String heading, String name) {
        call.options().only("-f", "--full", "--output-format");
        call.expectArgs(0, 0);
        if (call.options().outputFormat("text", "json").equals("json")) {
            return call.printed(ConstraintJson.of(call.cib(), List.of(name)));
        }
        List<String> lines =
                ConstraintText.section(heading, name, call.options().has("--full"), call.cib());
        return call.printed(String.join("\n", lines) + "\n");
    }

    /** Parses a {@code name=value} argument with a non-empty value. */
    static Map.Entry<String, String> option(String arg) {
        int equals = arg.indexOf('=');
        if (equals < 0) {
            throw InvalidCommand.because("missing value of '" + arg + "' option");
        }
        if (equals == 0) {
            throw InvalidCommand.because("missing key in '" + arg + "' option");
        }
        String name = arg.substring(0, equals);
        if (equals == arg.length() - 1) {
            throw InvalidCommand.because("value of '" + name + "' option is empty");
        }
        return Map.entry(name, arg.substring(equals + 1));
    }

    /** Rejects option names that the schema does not allow. */
    static void requireOptions(Collection<String> names, Collection<String> allowed) {
        List<String> unknown = OptionChecks.unknown(names, allowed);
        if (!unknown.isEmpty()) {
            throw InvalidCommand.because(OptionChecks.invalidNames(unknown, allowed, ""));
        }
    }

    /** Aborts the command if errors were found. pcs prints no summary line in this case. */
    static void stop(Reports found) {
        if (found.hasErrors()) {
            throw InvalidCommand.because(
                    String.join("\n", found.lines()).substring("Error: ".length()));
        }
    }

    /** Rejects a plain constraint that duplicates an existing one, unless forced. */
    static void refuseDuplicates(
            Element added, Function<Element, List<String>> duplicateKey, Invocation call) {
        if (call.options().force()) {
            return;
        }
        List<String> found = new ArrayList<>();
        for (Element other : call.cib().section("constraints").children(added.name())) {
            if (other.child(SET).isEmpty()
                    && duplicateKey.apply(other).equals(duplicateKey.apply(added))) {
                found.add("  " + ConstraintText.line(other, true));
            }
        }
        if (!found.isEmpty()) {
            throw InvalidCommand.because(ConstraintText.DUPLICATE + String.join("\n", found));
        }
    }

    /** Like {@link #refuseDuplicates}, for sets and tickets, where pcs uses a different message. */
    static void reportDuplicates(Element added, Predicate<Element> same, Invocation call) {
        List<String> found = new ArrayList<>();
        for (Element other : call.cib().section("constraints").children(added.name())) {
            if (same.test(other)) {
                found.add("  " + ConstraintText.line(other, true));
            }
        }
        if (!found.isEmpty()) {
            call.reports().note("Duplicate constraints:\n" + String.join("\n", found));
            call.reports().forceable("duplicate constraint already exists");
            call.reports().stopOnErrors();
        }
    }

    /**
     * Removes a resource from the constraints: deletes those that name it, removes it from sets,
     * and deletes whatever becomes empty.
     *
     * @param about matches the constraints that name the resource directly
     * @param withSets matches the constraints whose sets are searched
     */
    static Element withoutResource(
            Element section,
            String resource,
            Predicate<Element> about,
            Predicate<Element> withSets) {
        List<Element> kept = new ArrayList<>();
        for (Element constraint : section.children()) {
            if (about.test(constraint)) {
                continue;
            }
            Element rest =
                    withSets.test(constraint) ? withoutReference(constraint, resource) : constraint;
            boolean emptied = constraint.child(SET).isPresent() && rest.child(SET).isEmpty();
            if (!emptied) {
                kept.add(rest);
            }
        }
        return section.withChildren(kept);
    }

    private static Element withoutReference(Element constraint, String resource) {
        List<Element> kept = new ArrayList<>();
        for (Element child : constraint.children()) {
            Element rest =
                    child.withoutChildren(
                            inner -> inner.is(REFERENCE) && inner.id().equals(resource));
            boolean emptied = child.is(SET) && rest != child && rest.child(REFERENCE).isEmpty();
            if (!emptied) {
                kept.add(rest);
            }
        }
        return constraint.withChildren(kept);
    }
}
