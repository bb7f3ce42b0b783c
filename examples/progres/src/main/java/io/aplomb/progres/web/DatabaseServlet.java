package io.aplomb.progres.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/**
 * Base servlet for pages that need the database. It responds with status 503 if the database is
 * unavailable.
 */
abstract class DatabaseServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String RETRY_AFTER_S = "2";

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
        try {
            handleGet(request, response);
        } catch (SQLException outage) {
            unavailable(request, response, outage);
        }
    }

    @Override
    protected final void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        request.setCharacterEncoding("UTF-8");
        try {
            handlePost(request, response);
        } catch (SQLException outage) {
            unavailable(request, response, outage);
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
