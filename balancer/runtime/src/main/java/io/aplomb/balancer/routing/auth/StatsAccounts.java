package io.aplomb.balancer.routing.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.model.StatsPage;
import java.security.MessageDigest;
import java.util.Base64;

/**
 * Authentication for a statistics page ({@code stats auth}), whose passwords are configured in
 * plain text.
 */
public final class StatsAccounts {

    private static final String BASIC = "Basic ";

    private StatsAccounts() {}

    /**
     * Returns whether the value of the Authorization field grants access. A page without accounts
     * is always accessible.
     */
    public static boolean isAuthorized(StatsPage page, String authorization) {
        if (page.users().isEmpty()) {
            return true;
        }
        byte[] credentials = decode(authorization);
        boolean authorized = false;
        for (StatsPage.Credentials each : page.users()) {
            String expected = each.user() + ":" + each.password();
            authorized |= MessageDigest.isEqual(credentials, expected.getBytes(ISO_8859_1));
        }
        return authorized;
    }

    private static byte[] decode(String authorization) {
        if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return new byte[0];
        }
        try {
            return Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }
}
