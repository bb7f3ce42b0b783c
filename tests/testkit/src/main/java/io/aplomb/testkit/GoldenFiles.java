package io.aplomb.testkit;

/** Support for golden file tests: the recording switch and the repository root. */
public final class GoldenFiles {

    private GoldenFiles() {}

    /** Returns whether to rewrite the expected files instead of comparing them. */
    public static boolean isRecording() {
        return "true".equals(System.getenv("APLOMB_GOLDEN_RECORD"));
    }
}
