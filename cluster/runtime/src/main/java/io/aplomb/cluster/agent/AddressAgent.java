package io.aplomb.cluster.agent;

import io.aplomb.base.net.HostAddress;
import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.watchdog.LeasedResource;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.InterfaceAddress;
import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Built-in agent {@code aplomb:IPaddr2}, which manages an IP address on an interface. It takes the
 * parameters of {@code ocf:heartbeat:IPaddr2} and rejects those that it does not support. It uses
 * netlink instead of running a program, so an operation takes about a millisecond.
 *
 * <p>If {@code nic} lists several interfaces, the address belongs on the first that has a carrier.
 * The monitor moves it there, and reports a failure only if there is none.
 */
final class AddressAgent implements ResourceAgent {

    /**
     * IFA_PROTO value that marks an address as owned by the cluster. The kernel assigns it no
     * meaning.
     */
    static final int PROTOCOL = 0xbb;

    private static final Logger LOG = LoggerFactory.getLogger(AddressAgent.class);

    private final GratuitousArpSender arpSender;
    private final MoveRepetitions repetitions = new MoveRepetitions(SystemClock::nowMs);

    AddressAgent(GratuitousArpSender arpSender) {
        this.arpSender = arpSender;
    }

    @Override
    public String type() {
        return "IPaddr2";
    }

    @Override
    public ActionResult start(AgentContext context) throws IOException {
        AddressParameters wanted = AddressParameters.of(context.call());
        // The command comes first, so that an address that is present has also been moved.
        if (AddressMove.run(context) instanceof Failure failure) {
            return failure;
        }
        repetitions.plan(context.call());
        try (Network network = Network.open()) {
            return start(network, wanted);
        }
    }

    @Override
    public ActionResult stop(AgentContext context) throws IOException {
        repetitions.cancel(context.call());
        IpAddress ip = IpAddress.parse(context.call().parameter("ip", ""));
        long drainMs = AddressParameters.drainMs(context.call()).orElse(0);
        try (Network network = Network.open();
                ConnectionDrain drain = new ConnectionDrain()) {
            if (ip != null
                    && drainMs > 0
                    && network.addresses().stream()
                            .anyMatch(each -> each.address().ip().equals(ip))) {
                drain.pause(ip, drainMs);
                ConnectionDrain.reset(ip);
            }
            return stop(network, ip);
        }
    }

    @Override
    public MonitorResult monitor(AgentContext context) throws IOException {
        try (Network network = Network.open()) {
            AddressParameters wanted = AddressParameters.of(context.call());
            MonitorResult result = monitor(network, wanted);
            if (result instanceof MonitorResult.Running) {
                boolean _ = repetitions.startDue(context, () -> isPresent(wanted));
            }
            return result;
        }
    }

    @Override
    public ActionResult validate(AgentContext context) throws IOException {
        AddressParameters.of(context.call());
        return ActionResult.DONE;
    }

    private ActionResult start(Network network, AddressParameters wanted)
            throws SystemCallException, InvalidParameterException {
        if (wanted.hasStandbyInterface()) {
            return startOnAny(network, wanted);
        }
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
            add(network, wanted, link, wanted.prefixBits(List.of(link), all));
        }
        announce(wanted, link);
        return ActionResult.DONE;
    }

    private ActionResult startOnAny(Network network, AddressParameters wanted)
            throws SystemCallException {
        List<InterfaceAddress> all = network.addresses();
        List<Link> links = network.links();
        List<Link> candidates = wanted.candidates(links);
        Optional<Link> best = candidates.stream().filter(Link::running).findFirst();
        if (best.isEmpty()) {
            return noCarrier(wanted);
        }
        List<InterfaceAddress> copies = copies(network, wanted);
        for (InterfaceAddress existing : copies) {
            if (candidates.stream().noneMatch(link -> isOn(existing, wanted, link))) {
                return Failure.error(
                        wanted.ip() + " is already on " + name(links, existing.linkIndex()));
            }
        }
        candidates.forEach(link -> prepareForTakeover(link, wanted.ip()));
        move(network, wanted, copies, best.get(), wanted.prefixBits(candidates, all));
        return ActionResult.DONE;
    }

    /**
     * Makes the kernel skip the routes of an interface that has no carrier, and keep its other
     * addresses when the first one leaves.
     */
    private static void prepareForTakeover(Link link, IpAddress ip) {
        Path directory = Path.of("/proc/sys/net", ip.v6() ? "ipv6" : "ipv4", "conf", link.name());
        try {
            Files.writeString(directory.resolve("ignore_routes_with_linkdown"), "1");
            if (!ip.v6()) {
                Files.writeString(directory.resolve("promote_secondaries"), "1");
            }
        } catch (IOException refused) {
            LOG.warn("cannot change the settings of {}: {}", link.name(), refused.toString());
        }
    }

    /** Adds the address before it removes the old copies, so that connections stay open. */
    private void move(
            Network network,
            AddressParameters wanted,
            List<InterfaceAddress> old,
            Link link,
            int prefixBits)
            throws SystemCallException {
        add(network, wanted, link, prefixBits);
        if (!copies(network, wanted).containsAll(old)) {
            // The watchdog has stopped the resource since the address was last seen.
            stop(network, wanted.ip());
            return;
        }
        for (InterfaceAddress copy : old) {
            if (copy.linkIndex() != link.index()) {
                network.removeAddress(copy);
            }
        }
        announce(wanted, link);
    }

    private static List<InterfaceAddress> copies(Network network, AddressParameters wanted)
            throws SystemCallException {
        return network.addresses().stream()
                .filter(each -> each.address().ip().equals(wanted.ip()))
                .toList();
    }

    private static boolean isPresent(AddressParameters wanted) {
        try (Network network = Network.open()) {
            return !copies(network, wanted).isEmpty();
        } catch (SystemCallException failed) {
            LOG.warn("cannot look for {}: {}", wanted.ip(), failed.getMessage());
            return false;
        }
    }

    private static Failure noCarrier(AddressParameters wanted) {
        return Failure.error("no carrier on " + String.join(" or ", wanted.nics()));
    }

    private static void add(Network network, AddressParameters wanted, Link link, int prefixBits)
            throws SystemCallException {
        HostAddress address = new HostAddress(wanted.ip(), prefixBits);
        network.setAddress(
                new InterfaceAddress(link.index(), address, PROTOCOL),
                wanted.options(address, link),
                0);
    }

    private void announce(AddressParameters wanted, Link link) throws SystemCallException {
        arpSender.announce(wanted.ip(), link, wanted.announcements(), wanted.announceIntervalMs());
    }

    /**
     * Announces an address that the monitor has just found. A timer would go on after the watchdog
     * has removed the address, and would draw the clients away from its new holder.
     */
    private void refresh(AddressParameters wanted, Link link) {
        arpSender.refresh(wanted.ip(), link, wanted.refreshes(), wanted.announceIntervalMs());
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

    private MonitorResult monitor(Network network, AddressParameters wanted)
            throws SystemCallException {
        List<InterfaceAddress> existing = copies(network, wanted);
        if (existing.isEmpty()) {
            return new MonitorResult.Stopped("");
        }
        List<Link> links = network.links();
        if (wanted.hasStandbyInterface()) {
            return followCarrier(network, wanted, existing, wanted.candidates(links));
        }
        Optional<Link> link =
                links.stream()
                        .filter(one -> one.index() == existing.getFirst().linkIndex())
                        .findFirst();
        if (link.isPresent() && !link.get().up()) {
            return Failure.error("interface " + link.get().name() + " is down");
        }
        link.ifPresent(holder -> refresh(wanted, holder));
        return MonitorResult.RUNNING;
    }

    private MonitorResult followCarrier(
            Network network,
            AddressParameters wanted,
            List<InterfaceAddress> existing,
            List<Link> candidates)
            throws SystemCallException {
        Optional<Link> best = candidates.stream().filter(Link::running).findFirst();
        if (best.isEmpty()) {
            return noCarrier(wanted);
        }
        if (!existing.stream().allMatch(copy -> isOn(copy, wanted, best.get()))) {
            LOG.warn("moving {} to {}", wanted.ip(), best.get().name());
            move(network, wanted, existing, best.get(), existing.getFirst().address().prefixBits());
        } else {
            refresh(wanted, best.get());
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
    public Set<String> secretParameters() {
        return Set.of(AddressMove.PARAMETER);
    }

    @Override
    public boolean leavesProcesses() {
        return false;
    }
}
