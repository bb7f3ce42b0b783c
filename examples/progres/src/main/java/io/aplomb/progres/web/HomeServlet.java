package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Serves the home page, and the 404 page for unknown paths. */
public final class HomeServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        Html page = Html.of(request);
        if (!request.getServletPath().isEmpty() && !request.getServletPath().equals("/")) {
            page.add("<h1>%s</h1>\n<p>%s</p>\n", page.text("missing"), page.text("missing.text"))
                    .send(response, HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        page.add("<h1>%s</h1>\n<p>%s</p>\n", page.text("welcome"), page.text("welcome.text"))
                .add("<div class=\"choices\">\n");
        for (Degree degree : Degree.values()) {
            page.add(
                    """
                    <section><h2>%s</h2>
                    <p>%s</p>
                    <p><a class="button" href="%s">%s</a></p></section>
                    """,
                    page.text(degree.code()),
                    page.text(degree.code() + ".text"),
                    page.address("/register/" + degree.code()),
                    page.text("register") + " " + page.text(degree.code()));
        }
        if (request.getSession(false) == null) {
            // RFC 9213: the balancer's cache may store the page. Browsers still get no-store.
            response.setHeader("CDN-Cache-Control", "max-age=2");
            response.setHeader("Vary", "Accept-Language");
        }
        page.add("</div>\n").send(response, HttpServletResponse.SC_OK);
    }
}
