package io.aplomb.system.seed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.ProgramResult;
import io.aplomb.system.machine.Browser;
import io.aplomb.system.machine.Browser.Page;
import io.aplomb.system.machine.Machine;
import io.aplomb.system.machine.Origin;
import io.aplomb.testkit.ProjectDirectory;
import io.aplomb.testkit.RequiredTool;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Test machine that provides what a seed configuration refers to: its addresses, certificates,
 * error files and the haproxy user.
 */
final class SeedMachine implements Closeable {

    /** The balancer's own address, which no seed uses. */
    static final String BALANCER = "203.0.113.1";

    private static final Path CERTIFICATE =
            ProjectDirectory.root().resolve("tests/system/src/test/vtc/site.pem");

    /** Matches host addresses, excluding networks, loopback and wildcard addresses. */
    private static final Pattern ADDRESS =
            Pattern.compile("\\b(?!127\\.|0\\.)\\d{1,3}(\\.\\d{1,3}){3}\\b(?!/)");

    private final Path directory;
    private final Machine machine;
    private final SSLContext tls;
    private final List<Origin> origins = new ArrayList<>();

    private SeedMachine(Path directory, Machine machine, SSLContext tls) {
        this.directory = directory;
        this.machine = machine;
        this.tls = tls;
    }

    /** Starts a machine for the given configuration text. */
    static SeedMachine start(Path directory, String configuration) throws Exception {
        Set<String> addresses =
                ADDRESS.matcher(configuration)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.toCollection(TreeSet::new));
        addresses.add(BALANCER);
        populateEtc(directory.resolve("etc"));
        SSLContext tls = tls(directory.resolve("site.p12"));
        return new SeedMachine(directory, Machine.start(directory, addresses), tls);
    }

    private static void populateEtc(Path etc) throws IOException {
        Path certificates = Files.createDirectories(etc.resolve("haproxy/certs"));
        Path errors = Files.createDirectories(etc.resolve("haproxy/errors"));
        Files.copy(CERTIFICATE, certificates.resolve("site.pem"));
        Files.copy(CERTIFICATE, etc.resolve("haproxy/www1.pem"));
        Files.copy(CERTIFICATE, etc.resolve("haproxy/www2.pem"));
        for (String status : List.of("400", "503")) {
            String page = "HTTP/1.0 " + status + " No\r\n\r\n";
            Files.writeString(errors.resolve(status + ".http"), page);
        }
        addUser(etc, "passwd", "haproxy:x:990:990::/nonexistent:/usr/sbin/nologin\n");
        addUser(etc, "group", "haproxy:x:990:\n");
    }

    private static void addUser(Path etc, String file, String line) throws IOException {
        String lines = Files.readString(Path.of("/etc", file));
        boolean known = lines.lines().anyMatch(each -> each.startsWith("haproxy:"));
        Files.writeString(etc.resolve(file), known ? lines : lines + line);
    }

    /** Returns a context that presents the certificate as a server and trusts it as a client. */
    private static SSLContext tls(Path store)
            throws IOException, GeneralSecurityException, InterruptedException {
        Process convert =
                new ProcessBuilder(
                                RequiredTool.path("openssl").toString(),
                                "pkcs12",
                                "-export",
                                "-in",
                                CERTIFICATE.toString(),
                                "-out",
                                store.toString(),
                                "-passout",
                                "pass:secret")
                        .inheritIO()
                        .start();
        assertThat(convert.waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(store)) {
            keys.load(in, "secret".toCharArray());
        }
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(keys, "secret".toCharArray());
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("site", keys.getCertificate(keys.aliases().nextElement()));
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    void origin(String name, String address, int port) throws InterruptedException {
        origins.add(machine.inside(() -> Origin.listening(name, address, port, null)));
    }

    void secureOrigin(String name, String address, int port) throws InterruptedException {
        origins.add(machine.inside(() -> Origin.listening(name, address, port, tls)));
    }

    /** Opens the socket that receives {@code log 127.0.0.1}. */
    DatagramSocket syslog() throws InterruptedException {
        return machine.inside(() -> new DatagramSocket(new InetSocketAddress("127.0.0.1", 514)));
    }

    /** Starts a program as a daemon and returns its output, including advice. */
    String serve(Path program, Path... configurations) throws IOException, InterruptedException {
        // The launcher selects its command by the name it is invoked with.
        Path haproxy = Files.createSymbolicLink(directory.resolve("haproxy"), program);
        List<String> command = new ArrayList<>(List.of(haproxy.toString(), "-D", "-dD"));
        for (Path configuration : configurations) {
            command.addAll(List.of("-f", configuration.toString()));
        }
        ProgramResult outcome = machine.run(command);
        assertThat(outcome.exitCode()).as(outcome.output()).isZero();
        return outcome.output();
    }

    Page get(String uri) throws InterruptedException {
        return get(uri, "");
    }

    /** Sends a GET with additional header lines, each terminated by CRLF. */
    Page get(String uri, String fields) throws InterruptedException {
        return machine.inside(() -> new Browser(tls).get(uri, fields));
    }

    /** Sends the given number of requests and returns the name of each responding server. */
    List<String> firstLines(String uri, int requests) throws InterruptedException {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < requests; i++) {
            lines.add(get(uri).firstLine());
        }
        return lines;
    }

    /** Returns the path through which this process can access a file of the machine. */
    Path file(String path) {
        return machine.file(path);
    }

    @Override
    public void close() throws IOException {
        for (Origin origin : origins) {
            origin.close();
        }
        machine.close();
    }
}
