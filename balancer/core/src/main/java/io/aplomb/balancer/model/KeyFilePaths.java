package io.aplomb.balancer.model;

import java.util.ArrayList;
import java.util.List;

/** Search paths for a certificate's private key when the certificate file does not contain it. */
public final class KeyFilePaths {

    private KeyFilePaths() {}

    /**
     * Returns the candidate paths in search order: {@code site.crt.key} as in HAProxy, {@code
     * site.key}, {@code privkey.pem} next to certbot's {@code fullchain.pem}, and {@code
     * /etc/ssl/private/site.key} for Debian's {@code /etc/ssl/certs/site.crt}.
     */
    public static List<String> of(String certificate) {
        int slash = certificate.lastIndexOf('/') + 1;
        String directory = certificate.substring(0, slash);
        String file = certificate.substring(slash);
        int dot = file.lastIndexOf('.');
        String name = dot > 0 ? file.substring(0, dot) : file;
        List<String> paths =
                new ArrayList<>(List.of(certificate + ".key", directory + name + ".key"));
        if (file.equals("fullchain.pem")) {
            paths.add(directory + "privkey.pem");
        }
        if (directory.endsWith("/certs/")) {
            String privateDirectory =
                    directory.substring(0, directory.length() - "certs/".length()) + "private/";
            paths.add(privateDirectory + name + ".key");
            paths.add(privateDirectory + name + ".pem");
        }
        return paths;
    }
}
