package io.aplomb.balancer.model;

/**
 * {@code filter trace} (manual 9.1).
 *
 * @param label begins its lines: its name and that of its proxy
 * @param randomForwarding whether input is handed on in pieces of random sizes
 */
public record TraceFilter(String label, boolean quiet, boolean hexdump, boolean randomForwarding) {}
