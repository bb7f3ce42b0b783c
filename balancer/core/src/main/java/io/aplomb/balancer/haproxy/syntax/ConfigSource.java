package io.aplomb.balancer.haproxy.syntax;

/**
 * Contents of one configuration file.
 *
 * @param name the file name as the operator specified it, shown in diagnostics
 * @param text one char per byte of the file (ISO-8859-1), so that configured text reaches the wire
 *     unchanged
 */
public record ConfigSource(String name, String text) {}
