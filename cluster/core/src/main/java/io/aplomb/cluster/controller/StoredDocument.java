package io.aplomb.cluster.controller;

/**
 * The configuration file of another component, replicated across the cluster.
 *
 * @param version starts at 1
 * @param atMs the time of the last change, in milliseconds since the epoch
 */
public record StoredDocument(
        String name, long version, String content, String author, String comment, long atMs) {}
