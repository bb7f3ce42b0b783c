package io.aplomb.platform.init;

import java.util.List;

/**
 * The names under which clients reach the application. The user gives them after the application
 * has been read, so an inferred text has the constants of this class in their place.
 *
 * @param hosts the names or addresses as a URL has them; the first is the main one
 */
public record Site(boolean hasTls, List<String> hosts) {
    // Unicode reserves these noncharacters for a program's internal use.

    /** Stands for the URL, without a final slash. */
    public static final String URL = "\uFDD2";

    /** Stands for the main name. */
    public static final String HOST = "\uFDD3";

    /** Stands for all names, with commas between them. */
    public static final String HOSTS = "\uFDD4";

    /** Returns a text with the names in place of the constants. */
    String fill(String text) {
        return text.replace(URL, (hasTls ? "https://" : "http://") + HOST)
                .replace(HOST, hosts.getFirst())
                .replace(HOSTS, String.join(",", hosts));
    }
}
