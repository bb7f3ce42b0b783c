package io.aplomb.cluster.agent;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.watchdog.LeasedResource;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Built-in agent {@code aplomb:IPaddr2}, which manages an IP address on an interface. It takes the
 * parameters of {@code ocf:heartbeat:IPaddr2} and rejects those that it does not support. It uses
 * netlink instead of running a program, so an operation takes about a millisecond.
 */
final class AddressAgent implements ResourceAgent {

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
    public String type() {
        return "IPaddr2";
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException {
        try (Network network = Network.open()) {
            return start(network, AddressParameters.of(context.call()));
        }
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException {
        try (Network network = Network.open()) {
            return stop(network, IpAddress.parse(context.call().parameter("ip", "")));
        }
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException {
        try (Network network = Network.open()) {
            return monitor(network, AddressParameters.of(context.call()));
        }
    }

    @Override
    public ActionResult validate(AgentContext context) throws IOException {
        var _ = AddressParameters.of(context.call());
        return ActionResult.DONE;
    }

    private ActionResult start(Network network, AddressParameters wanted)
            throws SystemCallException, InvalidParameterException {
        List<InterfaceAddress> all = network.addresses();
        List<Link> links = network.links();
        Link link = wanted.link(links, all);
        if (!link.up()) {
            return Failure.error("interface " + link.name() + " is down");
        }
        for (InterfaceAddress existing : all) {
            if (existing.address().ip().equals(wanted.ip())
                    && existing.linkIndex() != link.index()) {
                return Failure.error(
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
        return ActionResult.DONE;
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
    private ActionResult stop(Network network, @Nullable IpAddress ip) throws SystemCallException {
        if (ip == null) {
            return ActionResult.DONE;
        }
        arpSender.cancelAnnouncements(ip);
        for (InterfaceAddress existing : network.addresses()) {
            if (existing.address().ip().equals(ip)) {
                network.removeAddress(existing);
            }
        }
        return ActionResult.DONE;
    }

    private static MonitorResult monitor(Network network, AddressParameters wanted)
            throws SystemCallException {
        Optional<InterfaceAddress> existing =
                network.addresses().stream()
                        .filter(address -> address.address().ip().equals(wanted.ip()))
                        .findFirst();
        if (existing.isEmpty()) {
            return new MonitorResult.Stopped("");
        }
        List<Link> links = network.links();
        Optional<Link> link =
                links.stream().filter(one -> one.index() == existing.get().linkIndex()).findFirst();
        if (link.isPresent() && !link.get().up()) {
            return Failure.error("interface " + link.get().name() + " is down");
        }
        return MonitorResult.RUNNING;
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
    public boolean leavesProcesses() {
        return false;
    }
}
