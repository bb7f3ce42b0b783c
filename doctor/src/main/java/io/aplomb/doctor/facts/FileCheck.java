package io.aplomb.doctor.facts;

import java.io.IOException;
import java.nio.file.Path;

/** A capability's check of a kind of file that the doctor does not read itself. Thread-safe. */
public interface FileCheck {
    /**
     * Returns whether a text is of this kind. It is asked before the doctor tries its own kinds.
     */
    boolean recognizes(String text);

    /** Checks a file whose text it has recognized. */
    AuxiliaryFile.Checked check(Path file) throws IOException;
}
