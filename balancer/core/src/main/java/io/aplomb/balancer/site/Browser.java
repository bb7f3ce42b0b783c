package io.aplomb.balancer.site;

import java.util.regex.Pattern;

/** The browsers that nginx treats specially. */
public enum Browser {
    /** Internet Explorer up to version 6 without Service Pack 2. */
    MSIE6,
    MSIE,
    CHROME,
    /** Safari on macOS. */
    SAFARI,
    OTHER;

    private static final Pattern OLD_MSIE = Pattern.compile("MSIE (?:[45]\\.|6\\.(?!.*SV1))");

    /** Returns the browser that a User-Agent header names. */
    public static Browser of(String agent) {
        if (agent.contains("Opera")) {
            return OTHER;
        }
        int msie = agent.indexOf("MSIE ");
        if (msie >= 0) {
            return OLD_MSIE.matcher(agent).region(msie, agent.length()).lookingAt() ? MSIE6 : MSIE;
        }
        if (agent.contains("Gecko/")) {
            return OTHER;
        }
        if (agent.contains("Chrome/")) {
            return CHROME;
        }
        return agent.contains("Safari/") && agent.contains("Mac OS X") ? SAFARI : OTHER;
    }

    boolean hidesShortPages() {
        return this == MSIE6 || this == MSIE || this == CHROME;
    }
}
