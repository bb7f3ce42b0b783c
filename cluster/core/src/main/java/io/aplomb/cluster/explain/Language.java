package io.aplomb.cluster.explain;

/** The languages of user-facing text. */
public enum Language {
    /** English. */
    ENGLISH,
    /** French. */
    FRENCH
}
