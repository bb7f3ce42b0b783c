package io.aplomb.host.process;

import io.aplomb.base.BundledText;

/** The version of this build, read from a resource that Maven filters. */
public final class ProgramVersion {
    private static final String RESOURCE = "version.txt";

    private ProgramVersion() {}

    public static String number() {
        return BundledText.of(ProgramVersion.class, RESOURCE).strip();
    }
}
