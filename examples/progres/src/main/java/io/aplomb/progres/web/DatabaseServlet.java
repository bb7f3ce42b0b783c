package io.aplomb.progres.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Base servlet for pages that need the database. It repeats a request during a failover, and
 * responds with status 503 if the database stays unavailable.
 */
abstract class DatabaseServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String RETRY_AFTER_S = "2";

    /** Longer than the failover after the loss of the primary's machine. */
    private static final Duration RETRY_LIMIT = Duration.ofSeconds(8);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    final Registry registry() {
        return Site.registry(getServletContext());
    }

    void handleGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException, SQLException {
        super.doGet(request, response);
    }

    void handlePost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException, SQLException {
        super.doPost(request, response);
    }

    @Override
    protected final void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        serve(request, response, () -> handleGet(request, response));
    }

    @Override
    protected final void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        request.setCharacterEncoding("UTF-8");
        serve(request, response, () -> handlePost(request, response));
    }

    private interface Handler {
        void run() throws IOException, ServletException, SQLException;
    }

    /** Every handler is idempotent, and uses the database before it writes its response. */
    private void serve(HttpServletRequest request, HttpServletResponse response, Handler handler)
            throws IOException, ServletException {
        long endNs = System.nanoTime() + RETRY_LIMIT.toNanos();
        while (true) {
            try {
                handler.run();
                return;
            } catch (SQLException outage) {
                if (System.nanoTime() - endNs > 0) {
                    unavailable(request, response, outage);
                    return;
                }
                LockSupport.parkNanos(RETRY_PAUSE.toNanos());
            }
        }
    }

    private void unavailable(
            HttpServletRequest request, HttpServletResponse response, SQLException outage)
            throws IOException {
        log("the database does not answer: " + outage.getMessage());
        response.setHeader("Retry-After", RETRY_AFTER_S);
        Html page = Html.of(request);
        page.add("<h1>%s</h1>\n<p>%s</p>\n", page.text("failure"), page.text("failure.text"))
                .send(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    }
}
