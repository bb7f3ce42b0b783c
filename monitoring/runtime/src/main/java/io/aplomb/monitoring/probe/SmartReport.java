package io.aplomb.monitoring.probe;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.aplomb.monitoring.hardware.DeviceHealth;
import io.aplomb.monitoring.hardware.DeviceHealth.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parser for the output of {@code smartctl --json}, for ATA, NVMe and SCSI disks. Pure. */
final class SmartReport {
    /** The ATA attributes that count sectors which cannot be read. */
    private static final Set<String> UNREADABLE_SECTORS =
            Set.of("Current_Pending_Sector", "Offline_Uncorrectable");

    private static final int WORN_OUT_PERCENT = 100;

    private SmartReport() {}

    /** A disk and its {@code --device} type, which also selects a disk behind a RAID controller. */
    record Disk(String path, String type) {
        String name() {
            return type.contains(",") ? path + ':' + type : path;
        }
    }

    /** Parses the output of {@code --scan}. */
    static List<Disk> disks(String json) {
        return elements(at(parse(json), "devices")).stream()
                .map(disk -> new Disk(text(disk, "name"), text(disk, "type")))
                // The scan reports SATA disks as SCSI, because it does not open them.
                .map(disk -> disk.type().equals("scsi") ? new Disk(disk.path(), "auto") : disk)
                .toList();
    }

    /** Parses the output of {@code --health --attributes}. */
    static DeviceHealth health(String name, String json) {
        JsonElement report = parse(json);
        String passed = text(report, "smart_status", "passed");
        if (passed.equals("false")) {
            return new DeviceHealth(name, Level.FAILED, "the disk predicts its failure");
        }
        if (passed.isEmpty()) {
            String reason =
                    elements(at(report, "smartctl", "messages")).stream()
                            .map(message -> text(message, "string"))
                            .findFirst()
                            .orElse("no SMART status");
            return new DeviceHealth(name, Level.DEGRADED, reason);
        }
        List<String> warnings = warnings(report);
        return warnings.isEmpty()
                ? new DeviceHealth(name, Level.HEALTHY, "passed")
                : new DeviceHealth(name, Level.DEGRADED, String.join(", ", warnings));
    }

    private static List<String> warnings(JsonElement report) {
        List<String> warnings = new ArrayList<>();
        for (JsonElement attribute : elements(at(report, "ata_smart_attributes", "table"))) {
            String name = text(attribute, "name");
            if (text(attribute, "when_failed").equals("now")) {
                warnings.add(name + " has reached its threshold");
            } else if (UNREADABLE_SECTORS.contains(name) && number(attribute, "raw", "value") > 0) {
                warnings.add(name + " is " + number(attribute, "raw", "value"));
            }
        }
        JsonElement nvme = at(report, "nvme_smart_health_information_log");
        if (number(nvme, "media_errors") > 0) {
            warnings.add(number(nvme, "media_errors") + " media errors");
        }
        if (number(nvme, "percentage_used") >= WORN_OUT_PERCENT) {
            warnings.add("rated endurance used up");
        }
        return warnings;
    }

    private static JsonElement parse(String json) {
        try {
            return JsonParser.parseString(json);
        } catch (JsonParseException notJson) {
            return JsonNull.INSTANCE;
        }
    }

    private static JsonElement at(JsonElement root, String... path) {
        JsonElement found = root;
        for (String name : path) {
            found =
                    found instanceof JsonObject object && object.has(name)
                            ? object.get(name)
                            : JsonNull.INSTANCE;
        }
        return found;
    }

    private static List<JsonElement> elements(JsonElement element) {
        return element instanceof JsonArray array ? array.asList() : List.of();
    }

    private static String text(JsonElement root, String... path) {
        return at(root, path) instanceof JsonPrimitive value ? value.getAsString() : "";
    }

    private static long number(JsonElement root, String... path) {
        return at(root, path) instanceof JsonPrimitive value && value.isNumber()
                ? value.getAsLong()
                : 0;
    }
}
