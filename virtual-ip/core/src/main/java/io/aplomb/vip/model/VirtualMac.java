package io.aplomb.vip.model;

import io.aplomb.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Dedicated interface with the virtual router's MAC address: {@code use_vmac}.
 *
 * @param interfaceName null to derive it from the prefix and the VRID, as in {@code vrrp.51}
 * @param address 6 bytes, or null for 00-00-5E-00-01-{VRID} (IPv4) or 00-00-5E-00-02-{VRID} (IPv6),
 *     see RFC 9568 section 7.3
 * @param advertsFromBase {@code vmac_xmit_base}: adverts use the base interface
 */
public record VirtualMac(
        @Nullable String interfaceName, @Nullable Bytes address, boolean advertsFromBase) {}
