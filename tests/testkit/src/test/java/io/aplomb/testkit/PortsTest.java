package io.aplomb.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests copies of {@link Ports} in separate class loaders, which share no more than JVMs do. */
class PortsTest {
    /** Keeps the copies, and thereby their reservations. */
    private final List<Method> allocators = new ArrayList<>();

    private Method allocator() throws Exception {
        URL classes = Ports.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, null)) {
            allocators.add(loader.loadClass(Ports.class.getName()).getMethod("free"));
        }
        return allocators.getLast();
    }

    private static int next(Method allocator) throws Exception {
        return (Integer) allocator.invoke(null);
    }

    @Test
    void free_inSeveralJvms_neverReturnsAPortTwice() throws Exception {
        List<Integer> ports = new ArrayList<>();
        for (int jvm = 0; jvm < 8; jvm++) {
            Method allocator = allocator();
            for (int i = 0; i < 250; i++) {
                ports.add(next(allocator));
            }
        }

        assertThat(ports).doesNotHaveDuplicates();
    }

    @Test
    void free_skipsPortsThatAreBound() throws Exception {
        Method allocator = allocator();
        int first = next(allocator);
        InetAddress here = InetAddress.getLoopbackAddress();
        try (ServerSocket tcp = new ServerSocket(first + 1, 1, here);
                DatagramSocket udp = new DatagramSocket(first + 2, here)) {
            assertThat(next(allocator)).isNotIn(tcp.getLocalPort(), udp.getLocalPort());
        }
    }
}
