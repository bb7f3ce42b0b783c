package io.aplomb.platform.init;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The answers to the questions of {@code aplomb init}.
 *
 * @param machines the addresses by machine
 * @param tls the value of that key, in YAML
 * @param sections the last lines of the file
 */
public record Answers(
        Map<String, String> machines,
        String entryAddress,
        String tls,
        Site site,
        List<String> sections) {
    /** The answer in place of an address, if another balancer or the DNS leads to the machines. */
    public static final String EXTERNAL = "external";

    /** Returns the platform file of an application. It may have errors, such as a bad address. */
    public String file(String name, Inferred inferred) {
        List<String> lines = new ArrayList<>();
        inferred.notes().forEach(note -> lines.add(Section.comment(note)));
        lines.addAll(List.of("name: " + name, "machines:"));
        machines.forEach((machine, address) ->
                lines.add("  %s: %s".formatted(Section.quoted(machine), Section.quoted(address))));
        lines.add("entry:");
        lines.add(
                entryAddress.equals(EXTERNAL)
                        ? "  external: true"
                        : "  address: " + Section.quoted(entryAddress));
        lines.add("  tls: " + tls);
        inferred.entry().lines(site::fill).forEach(line -> lines.add("  " + line));
        lines.addAll(inferred.platform().lines(site::fill));
        lines.addAll(sections);
        return String.join("\n", lines) + "\n";
    }
}
