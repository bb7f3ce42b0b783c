package io.aplomb.balancer.expr;

/**
 * Name of something declared elsewhere in the configuration, which the configuration compiler must
 * resolve.
 *
 * @param type FRONTEND, BACKEND, TABLE, SERVER ({@code backend/server}) or USER_LIST
 * @param name the name as written
 */
public record Reference(ArgumentType type, String name) {}
