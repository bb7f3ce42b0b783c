package io.aplomb.sites.node;

import io.aplomb.cluster.join.EnrolChannel;
import io.aplomb.cluster.join.EnrolClient;
import io.aplomb.cluster.join.EnrolReply;
import io.aplomb.cluster.join.EnrolRequest;
import io.aplomb.cluster.join.ForeignMachines;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.sites.model.Machine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection to any one machine of the other site, or to the arbitrator. It is opened when
 * needed. Not thread-safe, except that any thread may close it.
 */
public final class ForeignConnection implements AutoCloseable {

    /** Longer than the other site needs for a commit or for a read with a quorum. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final EnrolClient client;
    private volatile @Nullable EnrolChannel channel;
    private String connected = "";

    ForeignConnection(EnrolClient client) {
        this.client = client;
    }

    /** Returns the address at which a machine's daemon listens. */
    public static InetSocketAddress socketAddress(String address) throws IOException {
        return new InetSocketAddress(InetAddress.getByName(address), EnrolClient.PORT);
    }

    /**
     * Sends a request on an open channel, and returns the response.
     *
     * @throws IOException with the other machine's message if that refuses
     */
    public static String call(EnrolChannel open, String operation, Object argument)
            throws IOException {
        List<String> request =
                List.of(ForeignMachines.SERVICE, operation, PlatformJson.write(argument));
        return switch (open.call(new EnrolRequest.Forward(request), TIMEOUT)) {
            case EnrolReply.Output output when output.exit() == 0 -> output.output();
            case EnrolReply.Output output -> throw new IOException(output.errors());
            case EnrolReply.Refused refused -> throw new IOException(refused.reason());
            case EnrolReply.Status _, EnrolReply.Key _, EnrolReply.Done _ ->
                    throw new IOException("unexpected reply type");
        };
    }

    /** Sends a request to the connected machine, or else to the first one that answers. */
    public <T> T call(List<Machine> machines, String operation, Object argument, Class<T> type)
            throws IOException {
        List<String> problems = new ArrayList<>();
        List<Machine> ordered =
                machines.stream()
                        .sorted(Comparator.comparing(each -> !each.name().equals(connected)))
                        .toList();
        for (Machine machine : ordered) {
            try {
                return PlatformJson.read(call(open(machine), operation, argument), type);
            } catch (IOException failed) {
                close();
                connected = "";
                problems.add(machine.name() + ": " + failed.getMessage());
            }
        }
        throw new IOException(String.join("; ", problems));
    }

    /** Makes the next request try the machines in their order, unless this one is connected. */
    void prefer(String machine) throws IOException {
        if (!machine.equals(connected)) {
            close();
            connected = "";
        }
    }

    private EnrolChannel open(Machine machine) throws IOException {
        EnrolChannel known = channel;
        if (known == null || !connected.equals(machine.name())) {
            close();
            known =
                    client.connectForeign(
                            machine.name(),
                            socketAddress(machine.address()),
                            machine.fingerprint());
            channel = known;
            connected = machine.name();
        }
        return known;
    }

    @Override
    public void close() throws IOException {
        EnrolChannel open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
