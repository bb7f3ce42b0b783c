package io.aplomb.api.platform;

/**
 * Result of an operator action.
 *
 * @param text a message for the operator: what was done, or why it failed and how to proceed; may
 *     span several lines
 */
public record ActionOutcome(boolean done, String text) {}
