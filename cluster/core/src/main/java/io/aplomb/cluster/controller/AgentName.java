package io.aplomb.cluster.controller;

import org.jspecify.annotations.Nullable;

/**
 * Name of a resource agent, such as {@code ocf:heartbeat:IPaddr2} or {@code systemd:nginx}.
 *
 * @param standard the resource class: ocf, systemd, service, lsb, stonith or aplomb
 * @param provider the provider, for class ocf only
 */
public record AgentName(String standard, @Nullable String provider, String type) {
    @Override
    public String toString() {
        return standard + ':' + (provider == null ? "" : provider + ':') + type;
    }
}
