package io.aplomb.console.access;

/**
 * An authenticated API client.
 *
 * @param name the name of its token
 */
public record Caller(String name, Role role) {}
