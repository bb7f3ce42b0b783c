package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/**
 * Serves {@code /health/documents}, which shows whether the database and the shared directory agree
 * after a restore or a change of site. The status is 200 if they do, 500 if they do not, and 503 if
 * either cannot be read.
 */
public final class AuditServlet extends DatabaseServlet {
    private static final long serialVersionUID = 1L;

    /**
     * The number of newest registrations examined. It bounds the work of one request, and
     * asynchronous replication loses the newest files first.
     */
    private static final int NEWEST = 10_000;

    @Override
    void handleGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, SQLException {
        DocumentAudit audit = registry().audit(NEWEST);
        response.setContentType("text/plain; charset=utf-8");
        response.setHeader("Cache-Control", "no-store");
        response.setStatus(
                audit.isClean()
                        ? HttpServletResponse.SC_OK
                        : HttpServletResponse.SC_INTERNAL_SERVER_ERROR);
        response.getWriter().print(audit.report());
    }
}
