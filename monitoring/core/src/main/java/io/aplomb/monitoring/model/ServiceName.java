package io.aplomb.monitoring.model;

import java.util.Comparator;

/** Qualified service name: {@code web:http} is the service http of the host group web. */
public record ServiceName(String group, String service) implements Comparable<ServiceName> {

    private static final Comparator<ServiceName> ORDER =
            Comparator.comparing(ServiceName::group).thenComparing(ServiceName::service);

    @Override
    public int compareTo(ServiceName other) {
        return ORDER.compare(this, other);
    }

    /** Returns the {@code group:service} form that dependencies use. */
    @Override
    public String toString() {
        return group + ':' + service;
    }
}
