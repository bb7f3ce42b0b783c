package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;

/**
 * One version in the configuration history.
 *
 * @param version {@code admin_epoch.epoch}
 * @param atMs the time of the change, in milliseconds since the epoch
 * @param author the user who made the change
 * @param comment a description of the change, usually the command line
 */
public record ConfigurationVersion(
        String version, long atMs, String author, String comment, Element configuration) {}
