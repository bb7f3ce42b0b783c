package io.aplomb.progres.web;

/**
 * A file uploaded with a registration.
 *
 * @param content must not be modified
 */
record Document(String name, byte[] content) {}
