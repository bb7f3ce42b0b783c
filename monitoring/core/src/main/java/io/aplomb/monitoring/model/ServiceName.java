package io.aplomb.monitoring.model;

import java.util.Comparator;

/** Names a service: {@code web:http} is the service http of the hosts in the group web. */
public record ServiceName(String group, String service) implements Comparable<ServiceName> {

    private static final Comparator<ServiceName> ORDER =
            Comparator.comparing(ServiceName::group).thenComparing(ServiceName::service);

    @Override
    public int compareTo(ServiceName other) {
        return ORDER.compare(this, other);
    }

    /** As dependencies write it. */
    @Override
    public String toString() {
        return group + ':' + service;
    }
}
