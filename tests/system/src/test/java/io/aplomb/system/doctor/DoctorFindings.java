package io.aplomb.system.doctor;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Set;

/** A reader of the output of {@code aplomb doctor --json} in a lab. */
public final class DoctorFindings {
    /** The findings that depend on the computer that runs the lab, or on its load. */
    private static final Set<String> OF_THE_COMPUTER =
            Set.of(
                    "clock-unsynchronised",
                    "disk-full",
                    "disk-low",
                    "disk-slow",
                    "heartbeat-gap",
                    "machine-busy",
                    "memory-low",
                    "process-limit",
                    "protection-off",
                    "resolver-slow",
                    "rival-starts",
                    "untested-version",
                    "swapped");

    private DoctorFindings() {}

    /** Returns the problems of the lab's machines, each as its identifier and its description. */
    public static List<String> problems(String json) {
        return JsonParser.parseString(json).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(finding -> !text(finding, "severity").equals("fine"))
                .filter(finding -> !OF_THE_COMPUTER.contains(text(finding, "id")))
                .map(finding -> text(finding, "id") + " " + finding)
                .toList();
    }

    private static String text(JsonObject finding, String member) {
        return finding.get(member).getAsString();
    }
}
