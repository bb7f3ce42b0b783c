package io.aplomb.cluster.pcs;

import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.cluster.model.Element;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a command line, in the form that transcripts store.
 *
 * @param code the exit code
 * @param output the lines of standard output
 * @param errors the lines of standard error
 * @param clusterRequest the request to the cluster; empty for none
 * @param after the resulting CIB
 */
record Outcome(
        int code, List<String> output, List<String> errors, String clusterRequest, Element after) {

    /** Converts Aplomb's result. */
    static Outcome of(PcsResult result, Element before) {
        return switch (result) {
            case PcsResult.Changed changed ->
                    new Outcome(
                            0,
                            changed.output().lines().toList(),
                            lines(changed.warnings()),
                            "",
                            changed.cib());
            case PcsResult.Printed printed ->
                    new Outcome(
                            0,
                            printed.output().lines().toList(),
                            lines(printed.warnings()),
                            "",
                            before);
            case PcsResult.Refused refused ->
                    new Outcome(1, List.of(), lines(refused.errors()), "", before);
            case PcsResult.Delegated delegated ->
                    new Outcome(
                            0,
                            List.of(),
                            lines(delegated.warnings()),
                            describe(delegated.request()),
                            cibOf(delegated.request(), before));
        };
    }

    private static List<String> lines(List<String> texts) {
        return texts.stream().flatMap(String::lines).toList();
    }

    private static Element cibOf(RuntimeRequest request, Element otherwise) {
        for (RecordComponent component : request.getClass().getRecordComponents()) {
            if (component.getType().equals(Element.class)) {
                return (Element) read(component, request);
            }
        }
        return otherwise;
    }

    private static String describe(RuntimeRequest request) {
        StringBuilder text = new StringBuilder(request.getClass().getSimpleName());
        for (RecordComponent component : request.getClass().getRecordComponents()) {
            if (!component.getType().equals(Element.class)) {
                String value = String.valueOf(read(component, request));
                text.append(' ').append(component.getName()).append('=');
                text.append(value.replaceAll("Element\\[.*\\]", "Element").replace("\n", "\\n"));
            }
        }
        return text.toString();
    }

    private static Object read(RecordComponent component, RuntimeRequest request) {
        try {
            return component.getAccessor().invoke(request);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns the transcript lines that follow the command.
     *
     * @param asPcs whether to omit the messages that only Aplomb prints
     */
    List<String> block(Element before, boolean asPcs) {
        List<String> block = new ArrayList<>();
        if (code != 0) {
            block.add("= " + code);
        }
        if (!clusterRequest.isEmpty()) {
            block.add("? " + clusterRequest);
        }
        withoutUsage(output, asPcs).forEach(line -> block.add(("> " + line).stripTrailing()));
        withoutUsage(errors, asPcs).forEach(line -> block.add(("! " + line).stripTrailing()));
        block.addAll(Difference.of(lines(before), lines(after)));
        return block;
    }

    /** Collapses the usage text, whose wording differs from pcs's. */
    private static List<String> withoutUsage(List<String> lines, boolean asPcs) {
        List<String> kept = new ArrayList<>();
        for (String line : lines) {
            if (line.startsWith("Usage: ")) {
                kept.removeIf(String::isBlank);
                kept.add("Usage");
                return kept;
            }
            boolean own =
                    line.startsWith("Error: unknown command ") || line.startsWith("Hint: did you");
            if (!asPcs || !own) {
                kept.add(line);
            }
        }
        return kept;
    }

    private static List<String> lines(Element cib) {
        return CibWriter.write(canonical(cib.childOrEmpty("configuration"))).lines().toList();
    }

    /** Sorts the attributes, because their order is insignificant and differs between libraries. */
    private static Element canonical(Element element) {
        Map<String, String> attributes = new LinkedHashMap<>();
        if (!element.id().isEmpty()) {
            attributes.put("id", element.id());
        }
        attributes.putAll(new TreeMap<>(element.attributes()));
        return new Element(
                element.name(),
                attributes,
                element.children().stream().map(Outcome::canonical).toList(),
                0);
    }
}
