package io.aplomb.vip.keepalived;

import io.aplomb.base.Bytes;
import java.util.List;

/** Access to the files that a configuration references. Called on the loading thread. */
public interface KeepalivedFiles {

    /** Reads a file. A relative path is resolved against the program's working directory. */
    Content read(String path);

    /**
     * Returns the names of a directory's entries in any order, or an empty list if it is
     * unreadable.
     */
    List<String> list(String directory);

    /** Result of reading a file. */
    sealed interface Content {

        /** The complete content. */
        record Data(Bytes bytes) implements Content {}

        /**
         * The file is unreadable.
         *
         * @param reason text for an error message, such as {@code No such file or directory}
         */
        record Unreadable(String reason) implements Content {}
    }
}
