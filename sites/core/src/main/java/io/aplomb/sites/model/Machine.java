package io.aplomb.sites.model;

/**
 * A machine that another site may contact. Immutable.
 *
 * @param address its IP address
 * @param fingerprint that of the certificate which identifies the machine on port 2224
 */
public record Machine(String name, String address, String fingerprint) {}
