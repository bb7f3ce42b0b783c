package io.aplomb.vip.model;

import org.jspecify.annotations.Nullable;

/**
 * User and group under which a script runs.
 *
 * @param group null for the user's primary group
 */
public record ScriptUser(String user, @Nullable String group) {}
