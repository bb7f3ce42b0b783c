package io.aplomb.cluster.controller;

/**
 * An encrypted secret in the replicated state. Immutable.
 *
 * @param ciphertext the encrypted value, which the state machine does not interpret
 * @param atMs when the value was set, in milliseconds since the epoch
 */
public record StoredSecret(String ciphertext, String author, long atMs) {}
