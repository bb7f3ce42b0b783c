package io.aplomb.cluster.store;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;

/**
 * Single-node cluster in a process that the test kills. It increments a counter as fast as it can,
 * and prints the initial value and then each acknowledged one.
 */
final class StoreProcess {
    private StoreProcess() {}

    /**
     * Runs the node.
     *
     * @param args the store directory as the only argument
     */
    public static void main(String[] args) throws Exception {
        Member self = new Member(new MemberId("n1", "a"), "127.0.0.1", 1);
        StoreSettings settings =
                new StoreSettings(
                        Path.of(args[0]),
                        "killed",
                        self,
                        new InetSocketAddress("127.0.0.1", 0),
                        null,
                        StoreTimings.STANDARD,
                        Map.of());
        RegisterMachine machine = new RegisterMachine();
        Store store =
                Store.identity(settings.directory()).isPresent()
                        ? Store.open(settings, machine, new QuietListener())
                        : Store.bootstrap(
                                settings,
                                new Members(List.of(self), List.of()),
                                machine,
                                new QuietListener());
        store.barrier().get();
        print("begun " + machine.get("count"));
        while (true) {
            count(store);
        }
    }

    private static void count(Store store) throws InterruptedException, ExecutionException {
        byte[] before = store.submit("count+".getBytes(StandardCharsets.UTF_8)).get();
        print("after " + new String(before, StandardCharsets.UTF_8));
    }

    private static void print(String line) {
        System.out.println(line);
        System.out.flush();
    }

    private static final class QuietListener implements StoreListener {
        @Override
        public void applied(long term, long index, byte[] command, byte[] reply) {}

        @Override
        public void becameLeader(long term) {}

        @Override
        public void becameFollower(Optional<MemberId> leader, long term) {}

        @Override
        public void failed(String reason) {
            print("broken " + reason);
        }
    }
}
