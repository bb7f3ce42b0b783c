package io.aplomb.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;

/** What a page of the manual shows. */
public final class DocumentedText {

    private DocumentedText() {}

    /** The block between fences that begins with that text. */
    public static String block(String page, String begin) throws IOException {
        return Arrays.stream(
                        Files.readString(ProjectFolder.root().resolve(page)).split("(?m)^```\n"))
                .filter(block -> block.startsWith(begin))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + " shows nothing that begins so"));
    }
}
