package io.aplomb.balancer.model;

import java.util.ArrayList;
import java.util.List;

/** Where the private key of a certificate is looked for when it is not in the same file. */
public final class KeyPlaces {

    private KeyPlaces() {}

    /**
     * Paths in the order in which they are tried: {@code site.crt.key} as with HAProxy, {@code
     * site.key}, {@code privkey.pem} beside certbot's {@code fullchain.pem}, {@code
     * /etc/ssl/private/site.key} for Debian's {@code /etc/ssl/certs/site.crt}.
     */
    public static List<String> of(String certificate) {
        int slash = certificate.lastIndexOf('/') + 1;
        String folder = certificate.substring(0, slash);
        String file = certificate.substring(slash);
        int dot = file.lastIndexOf('.');
        String name = dot > 0 ? file.substring(0, dot) : file;
        List<String> places =
                new ArrayList<>(List.of(certificate + ".key", folder + name + ".key"));
        if (file.equals("fullchain.pem")) {
            places.add(folder + "privkey.pem");
        }
        if (folder.endsWith("/certs/")) {
            String beside = folder.substring(0, folder.length() - "certs/".length()) + "private/";
            places.add(beside + name + ".key");
            places.add(beside + name + ".pem");
        }
        return places;
    }
}
