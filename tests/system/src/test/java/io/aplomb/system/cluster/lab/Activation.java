package io.aplomb.system.cluster.lab;

/**
 * One uninterrupted period in which a resource is active on a machine.
 *
 * @param id differs after any restart of the resource
 */
public record Activation(String machine, String id) {}
