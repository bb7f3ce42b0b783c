package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.host.rpc.Call;
import io.aplomb.host.rpc.Operations;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Immutable registry of a machine's RPC services, which dispatches on the first argument of a
 * request.
 */
public final class MachineServices {

    /**
     * The service that executes an action on the machine's processes. Arguments: the action as
     * JSON, then the user name. The response is an {@link ActionOutcome}, or empty if the action
     * applies to nothing there.
     */
    public static final String ACT = "act";

    private final Map<String, MachineService> byName;

    private final Map<String, MachineStreams.Service> streams;

    private MachineServices(
            Map<String, MachineService> byName, Map<String, MachineStreams.Service> streams) {
        this.streams = Map.copyOf(streams);
        this.byName = new LinkedHashMap<>(byName);
    }

    /**
     * Returns the services that need only the control sockets.
     *
     * @param environment locates the control sockets
     */
    public static MachineServices of(Map<String, String> environment) {
        ControlSocketDirectory sockets = new ControlSocketDirectory(environment);
        return new MachineServices(Map.of(ACT, arguments -> act(sockets, arguments)), Map.of());
    }

    /** Returns a copy that also serves typed requests, given as an operation and its JSON. */
    public MachineServices with(Operations operations) {
        return with(
                "", request -> operations.handle(new Call(request.getFirst(), request.getLast())));
    }

    /** Returns a copy with one more service. */
    public MachineServices with(String name, MachineService service) {
        Map<String, MachineService> more = new LinkedHashMap<>(byName);
        more.put(name, service);
        return new MachineServices(more, streams);
    }

    /** Returns a copy with one more service for byte streams. */
    public MachineServices withStream(String name, MachineStreams.Service service) {
        Map<String, MachineStreams.Service> more = new LinkedHashMap<>(streams);
        more.put(name, service);
        return new MachineServices(byName, more);
    }

    /** Returns the services for byte streams, by name. */
    public Map<String, MachineStreams.Service> streams() {
        return streams;
    }

    private static String act(ControlSocketDirectory sockets, List<String> arguments)
            throws IOException {
        Optional<ActionOutcome> outcome =
                sockets.act(PlatformJson.read(arguments.get(0), Action.class), arguments.get(1));
        return outcome.map(PlatformJson::write).orElse("");
    }

    /**
     * Dispatches a request.
     *
     * @param request the service name, followed by its arguments
     * @throws IOException with a message for the operator
     */
    public String handle(List<String> request) throws IOException {
        MachineService service = request.isEmpty() ? null : byName.get(request.getFirst());
        MachineService typed = byName.get("");
        if (service == null && typed != null && request.size() == 2) {
            return typed.handle(request);
        }
        if (service == null) {
            throw new IOException(
                    "this machine does not support the request '%s'; it may run an older version"
                            .formatted(String.join(" ", request)));
        }
        return service.handle(request.subList(1, request.size()));
    }
}
