package io.aplomb.progres.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/** Base servlet for pages that need the database. It responds with status 503 if the database is unavailable. */
abstract class Answers extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String SOON_S = "2";

    final Registry registry() {
        return Site.registry(getServletContext());
    }

    void show(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException, SQLException {
        super.doGet(request, response);
    }

    void take(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException, SQLException {
        super.doPost(request, response);
    }

    @Override
    protected final void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            show(request, response);
        } catch (SQLException outage) {
            unavailable(request, response, outage);
        }
    }

    @Override
    protected final void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        request.setCharacterEncoding("UTF-8");
        try {
            take(request, response);
        } catch (SQLException outage) {
            unavailable(request, response, outage);
        }
    }

    private void unavailable(
            HttpServletRequest request, HttpServletResponse response, SQLException outage)
            throws IOException {
        log("the database does not answer: " + outage.getMessage());
        response.setHeader("Retry-After", SOON_S);
        Html page = Html.of(request);
        page.add("<h1>%s</h1>\n<p>%s</p>\n", page.text("failure"), page.text("failure.text"))
                .send(response, HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    }
}
