package io.aplomb.databases.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which of the sockets on which root listens count as a database server's. */
@SystemTest
@Timeout(60)
class UnixSocketTest {
    @TempDir private Path directory;

    private final ServerSocketChannel listener =
            ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private Path socket;

    UnixSocketTest() throws IOException {}

    @BeforeEach
    void listenAsRoot() throws IOException {
        RequiredTool.path("mariadbd");
        assumeTrue(SystemAccount.canSwitch(), "needs a second user");
        socket = directory.resolve("root.sock");
        listener.bind(UnixDomainSocketAddress.of(socket));
    }

    @AfterEach
    void stopListening() throws IOException {
        listener.close();
    }

    @Test
    void socketThatRootHasGivenToTheServer_isUsed() throws IOException {
        giveToServer(socket);

        try (UnixSocket client = connect(socket);
                SocketChannel discarded = listener.accept();
                SocketChannel used = listener.accept()) {
            assertThat(discarded.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            used.write(ByteBuffer.wrap(new byte[] {7}));
            assertThat(client.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void socketOfRoot_isRefused() {
        assertThatThrownBy(() -> connect(socket)).hasMessageContaining("of the user root");
    }

    @Test
    void linkOfTheServerToASocketOfRoot_isRefused() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("mysqld.sock"), socket);
        giveToServer(link);

        assertThatThrownBy(() -> connect(link)).hasMessageContaining("link");
    }

    private static void giveToServer(Path file) throws IOException {
        Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setOwner(
                        file.getFileSystem()
                                .getUserPrincipalLookupService()
                                .lookupPrincipalByName("mysql"));
    }

    private static UnixSocket connect(Path file) throws IOException {
        UnixSocket client = new UnixSocket(file);
        client.connect(UnixDomainSocketAddress.of(file), 0);
        return client;
    }
}
