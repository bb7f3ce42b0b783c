package io.aplomb.cluster.document;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * One version of a document, on all machines. Immutable.
 *
 * @param number the version number, from 1
 * @param atMs the time of the change, in milliseconds since the epoch
 * @param author empty if the text was read from a machine's file
 * @param texts the text of each machine, by machine name
 */
public record Revision(
        int number, long atMs, String author, String comment, Map<String, String> texts) {
    /** Copies the map. */
    public Revision {
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
    }

    /** Returns a copy that also has the given texts for the machines that it has none for. */
    Revision withDefaults(Map<String, String> others) {
        Map<String, String> all = new TreeMap<>(others);
        all.putAll(texts);
        return new Revision(number, atMs, author, comment, all);
    }
}
