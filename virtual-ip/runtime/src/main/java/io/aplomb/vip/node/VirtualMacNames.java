package io.aplomb.vip.node;

import io.aplomb.vip.model.Instance;
import io.aplomb.vip.model.VirtualMac;
import io.aplomb.vip.model.VrrpConfig;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Allocator of unique interface names for {@code use_vmac}: the configured name, or one such as
 * {@code vrrp.51}. If an instance with the same VRID on another interface or family has that name,
 * a number is inserted as in keepalived 2.2.7: {@code vrrp1.51}, {@code vrrp2.51}, and for IPv6
 * {@code vrrp6.51} first.
 */
final class VirtualMacNames {

    private static final int PREFERRED_OF_V6 = 6;

    private final String prefix;
    private final Set<String> taken = new HashSet<>();

    /**
     * Creates an allocator.
     *
     * @param prefix {@code vrrp} by default
     * @param configured the explicitly configured names
     */
    VirtualMacNames(String prefix, Collection<String> configured) {
        this.prefix = prefix;
        taken.addAll(configured);
    }

    static VirtualMacNames of(VrrpConfig config) {
        List<String> configured =
                config.instances().stream()
                        .flatMap(each -> Stream.ofNullable(each.virtualMac()))
                        .flatMap(each -> Stream.ofNullable(each.interfaceName()))
                        .toList();
        return new VirtualMacNames(config.global().vmacPrefix(), configured);
    }

    /**
     * Returns the name for an instance, or null if it has no virtual MAC. Must be called in
     * configuration order.
     */
    @Nullable String next(Instance instance) {
        VirtualMac wanted = instance.virtualMac();
        if (wanted == null || wanted.interfaceName() != null) {
            return wanted == null ? null : wanted.interfaceName();
        }
        return next(instance.v6(), instance.virtualRouterId());
    }

    String next(boolean v6, int virtualRouterId) {
        return candidates(v6, "." + virtualRouterId).filter(taken::add).findFirst().orElseThrow();
    }

    private Stream<String> candidates(boolean v6, String end) {
        IntStream later = IntStream.iterate(1, number -> number + 1);
        IntStream numbers = v6 ? IntStream.concat(IntStream.of(PREFERRED_OF_V6), later) : later;
        return Stream.concat(
                Stream.of(prefix + end), numbers.mapToObj(number -> prefix + number + end));
    }
}
