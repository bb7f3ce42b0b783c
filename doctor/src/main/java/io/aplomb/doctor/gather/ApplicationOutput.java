package io.aplomb.doctor.gather;

import io.aplomb.cluster.model.Element;
import io.aplomb.host.account.SystemAccount;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The latest output of an instance, worker or job of a platform on this machine.
 *
 * @param parameters those of its resource
 */
public record ApplicationOutput(
        String application, Map<String, String> parameters, List<String> lines) {
    private static final int TAIL_BYTES = 256 << 10;

    /** Reads the logs that the resources of a CIB have here. */
    public static List<ApplicationOutput> read(Element cib) {
        List<ApplicationOutput> all = new ArrayList<>();
        Set<String> logs = new HashSet<>();
        for (Element resource :
                cib.childOrEmpty("configuration").childOrEmpty("resources").children("primitive")) {
            String application = pairs(resource, "meta_attributes").get("platform-application");
            Map<String, String> parameters = pairs(resource, "instance_attributes");
            String log = parameters.get("log");
            if (application != null && log != null && logs.add(log)) {
                all.add(new ApplicationOutput(application, parameters, tail(Path.of(log))));
            }
        }
        return all;
    }

    private static Map<String, String> pairs(Element resource, String set) {
        Map<String, String> pairs = new HashMap<>();
        for (Element pair : resource.childOrEmpty(set).children("nvpair")) {
            pairs.put(pair.attribute("name", ""), pair.attribute("value", ""));
        }
        return pairs;
    }

    /** A log is absent on the machines that do not run its program. */
    private static List<String> tail(Path log) {
        try {
            if (!SystemAccount.isRootOnly(log)) {
                return List.of();
            }
            try (InputStream in = Files.newInputStream(log)) {
                in.skipNBytes(Math.max(0, Files.size(log) - TAIL_BYTES));
                return new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
                        .lines()
                        .toList();
            }
        } catch (IOException _) {
            return List.of();
        }
    }
}
