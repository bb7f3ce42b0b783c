package io.aplomb.balancer.model;

import java.util.ArrayList;
import java.util.List;

/** Search paths for a certificate's private key when the certificate file does not contain it. */
public final class KeyPlaces {

    private KeyPlaces() {}

    /** Returns the candidate paths in search order: {@code site.crt.key} as in HAProxy, {@code site.key}, {@code privkey.pem} next to certbot's {@code fullchain.pem}, and {@code /etc/ssl/private/site.key} for Debian's {@code /etc/ssl/certs/site.crt}. */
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
