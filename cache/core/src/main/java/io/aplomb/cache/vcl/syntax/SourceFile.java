package io.aplomb.cache.vcl.syntax;

import java.util.List;

/**
 * The text of a VCL file.
 *
 * @param text the bytes of the file, decoded as ISO-8859-1
 */
public record SourceFile(String name, String text) {
    /** Finds the files that an {@code include} statement names. */
    @FunctionalInterface
    public interface Finder {
        /**
         * Returns the files in the order of their names, or an empty list if none can be read.
         *
         * @param from the name of the file that contains the statement
         * @param glob whether {@code name} is a shell pattern
         */
        List<SourceFile> find(String name, String from, boolean glob);
    }
}
