package io.aplomb.balancer.tls;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Evaluator of OpenSSL's cipher lists, as openssl-ciphers(1) of version 3.0 describes them.
 * BoringSSL reads the same syntax, but has other separators, keywords and default order.
 *
 * <p>It knows the suites up to TLS 1.2 that BoringSSL or the JDK may offer. Like OpenSSL, it skips
 * unknown keywords.
 */
final class CipherList {
    /** The suites in OpenSSL's default order. */
    private static final List<String> SUITES =
            List.of(
                    "ECDHE-ECDSA-AES256-GCM-SHA384",
                    "ECDHE-RSA-AES256-GCM-SHA384",
                    "ECDHE-ECDSA-CHACHA20-POLY1305",
                    "ECDHE-RSA-CHACHA20-POLY1305",
                    "ECDHE-ECDSA-AES128-GCM-SHA256",
                    "ECDHE-RSA-AES128-GCM-SHA256",
                    "ECDHE-ECDSA-AES256-SHA384",
                    "ECDHE-RSA-AES256-SHA384",
                    "ECDHE-ECDSA-AES128-SHA256",
                    "ECDHE-RSA-AES128-SHA256",
                    "ECDHE-ECDSA-AES256-SHA",
                    "ECDHE-RSA-AES256-SHA",
                    "ECDHE-ECDSA-AES128-SHA",
                    "ECDHE-RSA-AES128-SHA",
                    "AES256-GCM-SHA384",
                    "AES128-GCM-SHA256",
                    "AES256-SHA256",
                    "AES128-SHA256",
                    "AES256-SHA",
                    "AES128-SHA");

    private static final String SECURITY_LEVEL = "@SECLEVEL=";

    /**
     * All suites that can still be added. Disabled ones keep a position, which decides their order
     * when they are added.
     */
    private final List<String> order = new ArrayList<>(SUITES);

    private final Set<String> enabled = new HashSet<>();
    private int securityLevel;

    private CipherList() {}

    /** Returns OpenSSL's names of the selected suites, in order of preference. */
    static List<String> evaluate(String list) {
        CipherList state = new CipherList();
        // PROFILE=SYSTEM is Fedora's name for the system's policy.
        for (String element :
                list.replaceFirst("^(DEFAULT|PROFILE=SYSTEM)", "ALL:")
                        .split("[:,; ]+|(?=[@!])", -1)) {
            state.apply(element);
        }
        return state.order.stream()
                .filter(state.enabled::contains)
                .filter(state::isSecureEnough)
                .toList();
    }

    private void apply(String element) {
        if (element.equals("@STRENGTH")) {
            List<String> sorted =
                    order.stream()
                            .filter(enabled::contains)
                            .sorted(Comparator.comparing(suite -> suite.contains("AES128")))
                            .toList();
            moveToEnd(sorted);
        } else if (element.matches(SECURITY_LEVEL + "[0-5]")) {
            securityLevel = Integer.parseInt(element.substring(SECURITY_LEVEL.length()));
        } else if (element.startsWith("!")) {
            order.removeAll(select(element.substring(1), _ -> true));
        } else if (element.startsWith("-")) {
            List<String> removed = select(element.substring(1), enabled::contains);
            removed.forEach(enabled::remove);
            order.removeAll(removed);
            order.addAll(0, removed);
        } else if (element.startsWith("+")) {
            moveToEnd(select(element.substring(1), enabled::contains));
        } else {
            List<String> added = select(element, suite -> !enabled.contains(suite));
            enabled.addAll(added);
            moveToEnd(added);
        }
    }

    private void moveToEnd(List<String> suites) {
        order.removeAll(suites);
        order.addAll(suites);
    }

    /** Returns the suites that match all of the keywords, which are joined by plus signs. */
    private List<String> select(String keywords, Predicate<String> filter) {
        List<String> all = List.of(keywords.split("\\+", -1));
        return order.stream()
                .filter(filter)
                .filter(suite -> all.stream().allMatch(keyword -> matches(suite, keyword)))
                .toList();
    }

    private static boolean matches(String suite, String keyword) {
        boolean ephemeral = suite.startsWith("ECDHE-");
        boolean aead = suite.contains("GCM") || suite.contains("POLY1305");
        boolean sha1 = suite.endsWith("-SHA");
        return switch (keyword) {
            case "ALL", "HIGH" -> true;
            case "kRSA", "RSA" -> !ephemeral;
            case "kECDHE", "kEECDH", "ECDHE", "EECDH", "ECDH" -> ephemeral;
            case "aRSA" -> !suite.contains("ECDSA");
            case "aECDSA", "ECDSA" -> suite.contains("ECDSA");
            case "AES", "AES128", "AES256", "CHACHA20" -> suite.contains(keyword);
            case "FIPS" -> suite.contains("AES");
            case "AESGCM" -> suite.contains("GCM");
            case "CBC" -> !aead;
            case "SHA", "SHA1" -> sha1;
            // These name the MAC, which AEAD suites do not have.
            case "SHA256", "SHA384" -> !aead && suite.endsWith(keyword);
            case "TLSv1.2" -> !sha1;
            case "TLSv1", "TLSv1.0" -> sha1 && ephemeral;
            case "SSLv3" -> sha1 && !ephemeral;
            default -> suite.equals(CipherNames.openSsl(keyword));
        };
    }

    /** Applies the rules for suites of SSL_CTX_set_security_level(3). */
    private boolean isSecureEnough(String suite) {
        return (securityLevel < 3 || matches(suite, "ECDHE"))
                && (securityLevel < 4 || !(matches(suite, "SHA1") || matches(suite, "AES128")));
    }
}
