package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;

/** Serves {@code /count}, the number of registrations. It reads the database without a session. */
public final class CountServlet extends DatabaseServlet {
    private static final long serialVersionUID = 1L;

    @Override
    void handleGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, SQLException {
        long count = registry().count();
        response.setContentType("text/plain; charset=utf-8");
        response.setHeader("Cache-Control", "no-store");
        response.getWriter().println(count);
    }
}
