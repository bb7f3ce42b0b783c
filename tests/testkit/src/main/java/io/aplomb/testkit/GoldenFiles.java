package io.aplomb.testkit;

/** Files of expected results, and where the repository is. */
public final class GoldenFiles {

    private GoldenFiles() {}

    /** Whether the expected files are to be written anew instead of compared. */
    public static boolean isRecording() {
        return "true".equals(System.getenv("APLOMB_GOLDEN_RECORD"));
    }
}
