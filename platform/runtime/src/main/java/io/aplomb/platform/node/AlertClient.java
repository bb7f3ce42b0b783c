package io.aplomb.platform.node;

import io.aplomb.cluster.alert.Recipient;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import java.io.IOException;
import java.util.Optional;

/** The client of one machine's {@link AlertRequests}. Each method blocks. */
public record AlertClient(Transport transport, String machine) {
    static final Operation<Recipient, MachineClient.Problem> TEST =
            new Operation<>(
                    "platform.test-recipient", Recipient.class, MachineClient.Problem.class);
    static final Operation<Notice, Empty> ANNOUNCE =
            Operation.of("platform.announce", Notice.class);

    record Notice(String subject, String kind, String text) {}

    /** Sends a test from the machine, and returns why it was not accepted. */
    public Optional<String> test(Recipient recipient) throws IOException {
        return transport.call(machine, TEST, recipient).text();
    }

    /** Queues a notice for all recipients, and does not wait for its delivery. */
    public void announce(String subject, String kind, String text) throws IOException {
        transport.run(machine, ANNOUNCE, new Notice(subject, kind, text));
    }
}
