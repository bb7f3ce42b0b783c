package io.aplomb.platform.drill.run;

import io.aplomb.host.probe.Endpoint;
import io.aplomb.host.probe.HttpProbe;
import io.aplomb.host.security.InsecureTrustManager;
import io.aplomb.host.time.SystemClock;
import io.aplomb.linux.SystemError;
import io.aplomb.monitoring.timeline.ProbeSeries;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.drill.Page;
import io.aplomb.platform.drill.Period;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ServiceCheck;
import io.aplomb.platform.model.Entry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * The HTTP clients of one trial. They send up to 20 requests a second within a {@link
 * RequestLimit}, each on a new connection, and never retry. Thread-safe.
 *
 * <p>A connection that is not yet established is no load for the site, so the limit does not count
 * it. The clients therefore notice at once when an address answers again.
 *
 * <p>The limit can delay the first good request by seconds. <em>Steady</em> clients, which only a
 * lab gets, send five requests a second without it.
 */
public final class RequestLoad implements AutoCloseable {
    /** The header line by which a lab recognizes these requests. */
    public static final String USER_AGENT = "User-Agent: aplomb-drill";

    /** As in {@code aplomb probe}: a request that has lost a packet takes longer than this. */
    static final long SLOW_MS = 900;

    private static final long INTERVAL_MS = 50;
    private static final long STEADY_INTERVAL_MS = 200;

    /** Longer than the balancers hold a request. It also bounds the attempts to connect. */
    private static final int TIMEOUT_MS = 15_000;

    private static final int SERVER_ERROR = 500;
    private static final int INSUFFICIENT_STORAGE = 507;

    /** The wait before a client tries the next address, as in RFC 8305, section 5. */
    private static final int ATTEMPT_MS = 250;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor();
    private final boolean isSteady;

    // The following fields are guarded by this.
    private final RequestLimit limit = new RequestLimit();
    private final Set<Request> inProgress = new HashSet<>();
    private final FailurePeriods outages = new FailurePeriods();
    private final FailurePeriods unserved = new FailurePeriods();

    /** As {@link #unserved}, but without the refusals of {@link #expectNoSpace}. */
    private final FailurePeriods unexpected = new FailurePeriods();

    private final Set<String> failedPaths = new LinkedHashSet<>();
    private List<Page> pages;
    private boolean lacksSpace;
    private long begun;
    private long dueNs = System.nanoTime();
    private long sent;
    private long failed;
    private long slow;
    private long longestNs;
    private String firstFailure = "";

    private record Request(
            Page page,
            ProbeSeries.Attempt inOutages,
            ProbeSeries.Attempt inUnserved,
            ProbeSeries.Attempt inUnexpected,
            long startNs) {}

    /** A failed request. {@code lacksSpace} is true for the status 507, Insufficient Storage. */
    private record Failure(String reason, boolean lacksSpace) {
        static Optional<Failure> of(IOException cause) {
            return Optional.of(new Failure(SystemError.reason(cause), false));
        }
    }

    /** Starts the clients, which request the pages in turn. */
    public RequestLoad(List<Page> pages) {
        this(pages, false);
    }

    RequestLoad(List<Page> pages, boolean isSteady) {
        this.isSteady = isSteady;
        this.pages = List.copyOf(pages);
        var _ = timer.scheduleWithFixedDelay(this::send, 0, intervalMs(), TimeUnit.MILLISECONDS);
    }

    /** Starts steady clients, which send nothing if there is no page. */
    public static RequestLoad steady(List<Page> pages) {
        return new RequestLoad(pages, true);
    }

    private long intervalMs() {
        return isSteady ? STEADY_INTERVAL_MS : INTERVAL_MS;
    }

    /** Records that the application has no space for files, and may answer 507 for that reason. */
    synchronized void expectNoSpace() {
        lacksSpace = true;
    }

    /** Makes the next requests go to other pages. */
    synchronized void redirect(List<Page> others) {
        pages = List.copyOf(others);
    }

    /**
     * Begins a request if the limit allows it. An outage counts from the time at which the request
     * was due, so that the limit cannot shorten it.
     */
    private synchronized void send() {
        long nowNs = System.nanoTime();
        if (!pages.isEmpty() && (isSteady || limit.admits(nowNs))) {
            Page page = pages.get((int) (begun++ % pages.size()));
            Request request =
                    new Request(
                            page,
                            outages.begin(dueNs),
                            unserved.begin(dueNs),
                            unexpected.begin(dueNs),
                            nowNs);
            dueNs = nowNs + TimeUnit.MILLISECONDS.toNanos(intervalMs());
            inProgress.add(request);
            clients.execute(() -> perform(request));
        }
    }

    private void perform(Request request) {
        Socket socket;
        try {
            socket = connect(request.page());
        } catch (IOException failure) {
            ended(request, Failure.of(failure));
            return;
        }
        OptionalLong admittedNs = admit();
        if (admittedNs.isPresent()) {
            Optional<Failure> failure = exchange(socket, request.page());
            release(admittedNs.getAsLong());
            ended(request, failure);
            return;
        }
        try (socket) {
            withheld(request);
        } catch (IOException _) {
            // Nothing was sent on the connection.
        }
    }

    /** Returns the time from which the limit counts a request, or empty if it has no room. */
    private synchronized OptionalLong admit() {
        long nowNs = System.nanoTime();
        if (!isSteady && !limit.admits(nowNs)) {
            return OptionalLong.empty();
        }
        limit.begin(nowNs);
        return OptionalLong.of(nowNs);
    }

    private synchronized void release(long admittedNs) {
        limit.end(admittedNs, System.nanoTime());
    }

    /** Requests a page, and returns the failure. */
    static Optional<String> fetch(Page page) {
        try {
            return exchange(connect(page), page).map(Failure::reason);
        } catch (IOException failure) {
            return Optional.of(SystemError.reason(failure));
        }
    }

    /**
     * Requests a page, and returns its status.
     *
     * @throws IOException if there is no complete response in 15 s
     */
    public static int status(Page page) throws IOException {
        return status(connect(page), page);
    }

    private static Optional<Failure> exchange(Socket plain, Page page) {
        try {
            int status = status(plain, page);
            return status < SERVER_ERROR
                    ? Optional.empty()
                    : Optional.of(new Failure("status " + status, status == INSUFFICIENT_STORAGE));
        } catch (IOException failure) {
            return Failure.of(failure);
        }
    }

    /** Sends the request, and closes the socket. The cookie makes the request bypass a cache. */
    private static int status(Socket plain, Page page) throws IOException {
        String request =
                "GET %s HTTP/1.1\r\nHost: %s\r\nCookie: aplomb-drill=1\r\n%s\r\nConnection: close\r\n\r\n"
                        .formatted(Instance.target(page.url()), page.host(), USER_AGENT);
        try (plain;
                Socket socket = isEncrypted(page) ? encrypted(plain, page.host()) : plain) {
            return HttpProbe.fetchBody(socket, request).status();
        } catch (GeneralSecurityException failure) {
            throw new IOException(SystemError.reason(failure), failure);
        }
    }

    private static boolean isEncrypted(Page page) {
        return page.url().getScheme().equals("https");
    }

    private static Socket connect(Page page) throws IOException {
        int usualPort = isEncrypted(page) ? Entry.HTTPS_PORT : Entry.HTTP_PORT;
        int port = page.url().getPort() > 0 ? page.url().getPort() : usualPort;
        String address = page.url().getHost();
        for (String next : page.others()) {
            try {
                Socket socket = endpoint(address, port, ATTEMPT_MS).connect();
                socket.setSoTimeout(TIMEOUT_MS);
                return socket;
            } catch (IOException unreachable) {
                address = next;
            }
        }
        return endpoint(address, port, TIMEOUT_MS).connect();
    }

    /**
     * If this machine has the server's address, the kernel can choose it as the source too. The
     * connection could then send nothing once the address has moved, so it gets another source.
     */
    private static Endpoint endpoint(String address, int port, int timeoutMs) throws IOException {
        InetAddress server = InetAddress.getByName(address);
        Optional<InetSocketAddress> source =
                NetworkInterface.getByInetAddress(server) == null
                        ? Optional.empty()
                        : sourceOfNeighbor(server, port);
        return new Endpoint(new InetSocketAddress(server, port), source.orElse(null), timeoutMs);
    }

    /**
     * Returns the source of the route to the address next to this one, or empty if there is no such
     * route. Connecting a UDP socket sends nothing.
     */
    private static Optional<InetSocketAddress> sourceOfNeighbor(InetAddress address, int port) {
        byte[] neighbor = address.getAddress();
        neighbor[neighbor.length - 1] ^= 1;
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.connect(new InetSocketAddress(InetAddress.getByAddress(neighbor), port));
            return Optional.of(new InetSocketAddress(channel.socket().getLocalAddress(), 0));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /**
     * Returns a TLS socket that accepts any certificate. The drill measures availability, and sends
     * nothing confidential.
     */
    public static SSLSocket encrypted(Socket plain, String host)
            throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {new InsecureTrustManager()}, null);
        return (SSLSocket)
                context.getSocketFactory().createSocket(plain, host, plain.getPort(), true);
    }

    /** Ends a request that has connected while another had its turn. It may have been slow. */
    private synchronized void withheld(Request request) {
        long nowNs = System.nanoTime();
        if (!isLate(request, nowNs)) {
            // A connection alone must not end an outage: the balancer may have no instance.
            unserved.discard(request.inUnserved());
            unexpected.discard(request.inUnexpected());
        }
        if (isSlow(request, nowNs)) {
            ended(request, Optional.empty());
        } else {
            inProgress.remove(request);
            outages.discard(request.inOutages());
        }
    }

    private static boolean isSlow(Request request, long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(nowNs - request.startNs()) > SLOW_MS;
    }

    private static boolean isLate(Request request, long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(nowNs - request.startNs()) > ServiceCheck.ANSWER_MS;
    }

    private synchronized void ended(Request request, Optional<Failure> failure) {
        long nowNs = System.nanoTime();
        boolean isSlow = failure.isEmpty() && isSlow(request, nowNs);
        inProgress.remove(request);
        sent++;
        longestNs = Math.max(longestNs, nowNs - request.startNs());
        slow += isSlow ? 1 : 0;
        if (failure.isPresent() && failed++ == 0) {
            firstFailure = failure.get().reason();
        }
        failure.ifPresent(_ -> failedPaths.add(request.page().url().getRawPath()));
        outages.end(request.inOutages(), nowNs, failure.isEmpty() && !isSlow);
        unserved.end(request.inUnserved(), nowNs, failure.isEmpty() && !isLate(request, nowNs));
        boolean isExpected = failure.map(each -> lacksSpace && each.lacksSpace()).orElse(true);
        unexpected.end(request.inUnexpected(), nowNs, isExpected && !isLate(request, nowNs));
    }

    /** Returns whether there is no outage, and no request is waiting for long. */
    synchronized boolean isServed() {
        long nowNs = System.nanoTime();
        return !outages.isFailing() && inProgress.stream().noneMatch(each -> isSlow(each, nowNs));
    }

    /**
     * Returns the periods in which requests were not served, as a {@link ServiceCheck} counts them.
     */
    synchronized List<Period> failures() {
        return unserved.until(SystemClock.nowMs());
    }

    /** Returns the {@link #failures} apart from timely refusals after {@link #expectNoSpace}. */
    synchronized List<Period> unexpectedFailures() {
        return unexpected.until(SystemClock.nowMs());
    }

    /** Returns whether the last {@link ServiceCheck#STABLE_MS} had no unexpected failure. */
    synchronized boolean isStable() {
        long nowNs = System.nanoTime();
        long sinceMs = SystemClock.nowMs() - ServiceCheck.STABLE_MS;
        return unexpectedFailures().stream().allMatch(each -> each.toMs() <= sinceMs)
                && inProgress.stream().noneMatch(each -> isLate(each, nowNs));
    }

    /** Returns the paths of the requests that have failed, in the order of their first failures. */
    public synchronized List<String> failedPaths() {
        return List.copyOf(failedPaths);
    }

    /** Ends the clients, and returns their measurements. */
    public Report.Requests finish() {
        long endMs = SystemClock.nowMs();
        close();
        synchronized (this) {
            return new Report.Requests(
                    sent,
                    failed,
                    slow,
                    outages.until(endMs).stream().mapToLong(Period::lengthMs).sum(),
                    TimeUnit.NANOSECONDS.toMillis(longestNs),
                    firstFailure);
        }
    }

    /** Sends no more requests, and waits for those in progress. */
    @Override
    public void close() {
        timer.close();
        clients.close();
    }
}
