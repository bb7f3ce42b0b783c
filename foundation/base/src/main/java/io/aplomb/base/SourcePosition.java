package io.aplomb.base;

/**
 * Position in a configuration file.
 *
 * @param file the name under which the file was loaded
 * @param line 1-based, or 0 for the whole file
 * @param column 1-based and counted in characters, or 0 for the whole line
 */
public record SourcePosition(String file, int line, int column)
        implements Comparable<SourcePosition> {

    public SourcePosition {
        Check.argument(line >= 0, "line is negative");
        Check.argument(column >= 0, "column is negative");
    }

    /** Returns the position that denotes the whole file. */
    public static SourcePosition ofFile(String file) {
        return new SourcePosition(file, 0, 0);
    }

    /** Returns {@code file:line:column}, omitting the parts that are 0. */
    @Override
    public String toString() {
        if (line == 0) {
            return file;
        }
        return column == 0 ? file + ":" + line : file + ":" + line + ":" + column;
    }

    /** Orders by file name, then line, then column. */
    @Override
    public int compareTo(SourcePosition other) {
        int byFile = file.compareTo(other.file);
        if (byFile != 0) {
            return byFile;
        }
        int byLine = Integer.compare(line, other.line);
        return byLine != 0 ? byLine : Integer.compare(column, other.column);
    }
}
