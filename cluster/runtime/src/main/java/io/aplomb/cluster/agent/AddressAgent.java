package io.aplomb.cluster.agent;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.watchdog.LeasedResource;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Built-in agent {@code aplomb:IPaddr2}, which manages an IP address on an interface. It takes the
 * parameters of {@code ocf:heartbeat:IPaddr2} and rejects those that it does not support. It uses
 * netlink instead of running a program, so an operation takes about a millisecond.
 */
final class AddressAgent implements Agent {

    /**
     * IFA_PROTO value that marks an address as owned by the cluster. The kernel assigns it no
     * meaning.
     */
    static final int PROTOCOL = 0xbb;

    private final GratuitousArpSender arpSender;

    AddressAgent(GratuitousArpSender arpSender) {
        this.arpSender = arpSender;
    }

    @Override
    public AgentResult perform(AgentCall call, Interruption interruption) {
        try (Network network = Network.open()) {
            return switch (call.operation()) {
                case "start" -> start(network, AddressParameters.of(call));
                case "stop" -> stop(network, IpAddress.parse(call.parameter("ip", "")));
                case "monitor", "status" -> monitor(network, AddressParameters.of(call));
                case "validate-all" -> {
                    var _ = AddressParameters.of(call);
                    yield AgentResult.of(Ocf.SUCCESS);
                }
                default -> AgentResult.of(Ocf.UNIMPLEMENTED);
            };
        } catch (AddressParameters.InvalidParameterException refused) {
            return AgentResult.of(Ocf.NOT_CONFIGURED, String.valueOf(refused.getMessage()));
        } catch (SystemCallException refused) {
            int rc =
                    refused.errno() == SystemCallException.EPERM
                            ? Ocf.INSUFFICIENT_PRIVILEGES
                            : Ocf.GENERIC_ERROR;
            return AgentResult.of(rc, String.valueOf(refused.getMessage()));
        }
    }

    private AgentResult start(Network network, AddressParameters wanted)
            throws SystemCallException, AddressParameters.InvalidParameterException {
        List<InterfaceAddress> all = network.addresses();
        List<Link> links = network.links();
        Link link = wanted.link(links, all);
        if (!link.up()) {
            return AgentResult.of(Ocf.GENERIC_ERROR, "interface " + link.name() + " is down");
        }
        for (InterfaceAddress existing : all) {
            if (existing.address().ip().equals(wanted.ip())
                    && existing.linkIndex() != link.index()) {
                return AgentResult.of(
                        Ocf.GENERIC_ERROR,
                        wanted.ip() + " is already on " + name(links, existing.linkIndex()));
            }
        }
        if (all.stream().noneMatch(existing -> isOn(existing, wanted, link))) {
            HostAddress address = new HostAddress(wanted.ip(), wanted.prefixBits(link, all));
            network.setAddress(
                    new InterfaceAddress(link.index(), address, PROTOCOL),
                    wanted.options(address, link),
                    0);
        }
        arpSender.announce(
                wanted.ip(),
                link,
                wanted.announcements(),
                wanted.announceIntervalMs(),
                wanted.announceForever());
        return AgentResult.of(Ocf.SUCCESS);
    }

    private static boolean isOn(InterfaceAddress existing, AddressParameters wanted, Link link) {
        return existing.linkIndex() == link.index() && existing.address().ip().equals(wanted.ip());
    }

    private static String name(List<Link> links, int index) {
        return links.stream()
                .filter(link -> link.index() == index)
                .map(Link::name)
                .findFirst()
                .orElse("interface " + index);
    }

    /**
     * Removes the address. A resource without a valid address was never started, so its stop
     * succeeds.
     */
    private AgentResult stop(Network network, @Nullable IpAddress ip) throws SystemCallException {
        if (ip == null) {
            return AgentResult.of(Ocf.SUCCESS);
        }
        arpSender.cancelAnnouncements(ip);
        for (InterfaceAddress existing : network.addresses()) {
            if (existing.address().ip().equals(ip)) {
                network.removeAddress(existing);
            }
        }
        return AgentResult.of(Ocf.SUCCESS);
    }

    private static AgentResult monitor(Network network, AddressParameters wanted)
            throws SystemCallException {
        Optional<InterfaceAddress> existing =
                network.addresses().stream()
                        .filter(address -> address.address().ip().equals(wanted.ip()))
                        .findFirst();
        if (existing.isEmpty()) {
            return AgentResult.of(Ocf.NOT_RUNNING);
        }
        List<Link> links = network.links();
        Optional<Link> link =
                links.stream().filter(one -> one.index() == existing.get().linkIndex()).findFirst();
        if (link.isPresent() && !link.get().up()) {
            return AgentResult.of(Ocf.GENERIC_ERROR, "interface " + link.get().name() + " is down");
        }
        return AgentResult.of(Ocf.SUCCESS);
    }

    @Override
    public Optional<EmergencyStopPlan> emergencyStopPlan(AgentCall call) {
        IpAddress ip = IpAddress.parse(call.parameter("ip", ""));
        return ip == null
                ? Optional.empty()
                : Optional.of(
                        new EmergencyStopPlan(
                                List.of(new LeasedResource.Address(ip, "")), List.of(), List.of()));
    }

    @Override
    public Set<Integer> mainProcesses(AgentCall call) {
        return Set.of();
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }
}
