package io.aplomb.linux.netlink;

/** Network change reported by the kernel. */
public sealed interface NetworkEvent {

    /** An interface was added or changed. */
    record LinkChanged(Link link) implements NetworkEvent {}

    /** An interface was removed. */
    record LinkGone(Link link) implements NetworkEvent {}

    /** An address was added or changed. */
    record AddressSet(InterfaceAddress address) implements NetworkEvent {}

    /** An address was removed. */
    record AddressGone(InterfaceAddress address) implements NetworkEvent {}

    /** A route with this program's protocol number was removed, by this or another process. */
    record RouteGone(RouteKey route) implements NetworkEvent {}

    /** Events were lost, so cached state must be reloaded. */
    record Lost() implements NetworkEvent {}
}
