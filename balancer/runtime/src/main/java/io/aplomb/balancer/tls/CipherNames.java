package io.aplomb.balancer.tls;

/** Converts the JDK's cipher suite names to OpenSSL's, which logs and expressions use. */
final class CipherNames {

    private static final int UNKNOWN = -1;

    private CipherNames() {}

    /**
     * Converts a name. TLS 1.3 names are identical; older ones lose their prefix and use hyphens.
     */
    static String openSsl(String suite) {
        if (!suite.contains("_WITH_")) {
            return suite;
        }
        String exchange = suite.substring(suite.indexOf('_') + 1, suite.indexOf("_WITH_"));
        String cipher =
                suite.substring(suite.indexOf("_WITH_") + "_WITH_".length())
                        .replace("AES_128", "AES128")
                        .replace("AES_256", "AES256")
                        .replace("CHACHA20_POLY1305_SHA256", "CHACHA20-POLY1305")
                        .replace("_CBC", "");
        String prefix = exchange.equals("RSA") ? "" : exchange.replace('_', '-') + "-";
        return prefix + cipher.replace('_', '-');
    }

    static int keyBits(String suite) {
        if (suite.contains("256_GCM") || suite.contains("CHACHA20") || suite.contains("AES_256")) {
            return 256;
        }
        return suite.contains("AES_128") ? 128 : UNKNOWN;
    }
}
