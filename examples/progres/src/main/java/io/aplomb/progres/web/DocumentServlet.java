package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Optional;

/** Serves the file uploaded with the session's registration. */
public final class DocumentServlet extends DatabaseServlet {

    private static final long serialVersionUID = 1L;

    @Override
    void handleGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, SQLException {
        Optional<Visitor> visitor = Visitor.of(request);
        Optional<Document> document =
                visitor.isEmpty()
                        ? Optional.empty()
                        : registry().document(visitor.get().number(), visitor.get().email());
        if (document.isEmpty()) {
            response.sendRedirect(request.getContextPath() + "/status");
            return;
        }
        // Always a download: uploaded content must not be rendered as part of this site.
        response.setContentType("application/octet-stream");
        response.setHeader("X-Content-Type-Options", "nosniff");
        response.setHeader(
                "Content-Disposition",
                "attachment; filename*=UTF-8''"
                        + URLEncoder.encode(document.get().name(), StandardCharsets.UTF_8)
                                .replace("+", "%20"));
        response.getOutputStream().write(document.get().content());
    }
}
