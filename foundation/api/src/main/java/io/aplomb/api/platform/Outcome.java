package io.aplomb.api.platform;

/**
 * What came of something that a person wanted.
 *
 * @param text for the person: what was done, or why it was not and what to do; may have lines
 */
public record Outcome(boolean done, String text) {}
