package io.aplomb.balancer.model;

/**
 * {@code filter trace} (manual 9.1).
 *
 * @param label the prefix of its lines: its name and that of its proxy
 * @param randomForwarding whether input is forwarded in pieces of random size
 */
public record TraceFilter(String label, boolean quiet, boolean hexdump, boolean randomForwarding) {}
