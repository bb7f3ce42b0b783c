package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/**
 * Health checks. {@code /health} is for load balancers and also checks the database. {@code /alive}
 * is for the process supervisor and does not, since a restart would not fix the database.
 */
public final class HealthServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        response.setHeader("Cache-Control", "no-store");
        if (request.getServletPath().equals("/health")) {
            try {
                Site.registry(getServletContext()).check();
            } catch (SQLException outage) {
                response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
                response.getWriter().println("the database does not answer");
                return;
            }
        }
        response.getWriter().println("ok");
    }
}
