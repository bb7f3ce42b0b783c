package io.aplomb.balancer.service.cli;

import io.aplomb.balancer.haproxy.syntax.ReadOptions;
import io.aplomb.balancer.tls.TlsSessionFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The usage and version texts of {@code aplomb proxy}. */
public final class ProxyUsage {
    private ProxyUsage() {}

    /** Returns the usage text, with one line per option. */
    public static String text() {
        var text =
                new StringBuilder("Usage: aplomb proxy [-f FILE|DIR]... [options] [-- FILE...]\n");
        for (HaproxyOption option : HaproxyOption.values()) {
            String left = (option.option() + " " + option.parameter()).strip();
            text.append("  %-14s %s%n".formatted(left, option.description()));
        }
        text.append(
                "  %-14s %s"
                        .formatted(
                                "-d...",
                                "-dr, -dV, -dD as in HAProxy; its other such options have no effect"));
        return text.toString();
    }

    /** Returns the option names for shell completion. */
    public static List<String> optionNames() {
        List<String> names = new ArrayList<>();
        for (HaproxyOption option : HaproxyOption.values()) {
            names.add(option.option());
        }
        return names;
    }

    static List<String> version(String version, boolean full) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Aplomb version "
                        + version
                        + ", speaks the configuration language of HAProxy 2.6 to 3.x");
        if (full) {
            // Scripts match these lines by their prefix and expect this order.
            lines.add(
                    "HAProxy version 2.6.12 is the one whose behaviour it follows; conditions compare with "
                            + ReadOptions.LANGUAGE_VERSION);
            lines.add("  TARGET  = linux-glibc");
            lines.add("Feature list : " + features());
            lines.add("Available services : prometheus-exporter");
            lines.add("Running on OpenSSL version : " + TlsSessionFacts.implementation());
            lines.add(
                    "Java    : "
                            + System.getProperty("java.vm.name")
                            + " "
                            + System.getProperty("java.vm.version"));
            lines.add(
                    "Running on: "
                            + System.getProperty("os.name")
                            + " "
                            + System.getProperty("os.version")
                            + " "
                            + System.getProperty("os.arch"));
        }
        return lines;
    }

    private static String features() {
        Map<String, String> signed = new TreeMap<>();
        ReadOptions.FEATURES.forEach(name -> signed.put(name, "+" + name));
        ReadOptions.MISSING_FEATURES.forEach(name -> signed.put(name, "-" + name));
        return String.join(" ", signed.values());
    }
}
