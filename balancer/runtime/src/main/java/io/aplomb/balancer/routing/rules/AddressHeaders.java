package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.Forwarded;
import io.aplomb.balancer.model.HttpSettings.AddressHeader;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamConnection;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of {@code option forwardfor} and {@code option originalto} (manual 4.2). The
 * header is always appended as a new field. If both frontend and backend set the option, one header
 * is added with the backend's name, and {@code if-none} applies only if both specify it.
 */
final class AddressHeaders {

    private AddressHeaders() {}

    /** Adds the configured headers. Returns false if the head is full. */
    static boolean add(HttpHead request, Stream stream) {
        Forwarded forwarded = stream.backendConfig().http().forwarded();
        return (forwarded == null || ForwardedValue.add(request, forwarded, stream))
                && addOne(
                        request,
                        stream.frontendConfig().http().forwardFor(),
                        stream.backendConfig().http().forwardFor(),
                        stream.client().source(),
                        stream.client())
                && addDestination(request, stream);
    }

    /** Looks the destination up only if it is needed, because that takes a system call. */
    private static boolean addDestination(HttpHead request, Stream stream) {
        AddressHeader ofFrontend = stream.frontendConfig().http().originalTo();
        AddressHeader ofBackend = stream.backendConfig().http().originalTo();
        StreamConnection client = stream.client();
        return (ofFrontend == null && ofBackend == null)
                || addOne(request, ofFrontend, ofBackend, client.destination(), client);
    }

    private static boolean addOne(
            HttpHead request,
            @Nullable AddressHeader ofFrontend,
            @Nullable AddressHeader ofBackend,
            @Nullable IpAddress address,
            StreamConnection client) {
        AddressHeader setting = ofBackend != null ? ofBackend : ofFrontend;
        if (setting == null || address == null || excepted(ofFrontend, address)) {
            return true;
        }
        if (excepted(ofBackend, address)) {
            return true;
        }
        FieldName name = ConfiguredNames.field(setting.header());
        boolean ifNone =
                (ofFrontend == null || ofFrontend.ifNone())
                        && (ofBackend == null || ofBackend.ifNone());
        return (ifNone && request.contains(name)) || request.add(name, text(address, client));
    }

    private static String text(IpAddress address, StreamConnection client) {
        return address.equals(client.source()) ? client.sourceText() : address.toString();
    }

    private static boolean excepted(@Nullable AddressHeader setting, IpAddress address) {
        return setting != null && setting.except() != null && setting.except().contains(address);
    }
}
