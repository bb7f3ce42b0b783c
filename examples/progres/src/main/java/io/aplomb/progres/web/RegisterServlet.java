package io.aplomb.progres.web;

import io.aplomb.progres.web.Registry.Outcome;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/** Serves the registration forms {@code /register/master} and {@code /register/doctorat}. */
public final class RegisterServlet extends DatabaseServlet {

    private static final long serialVersionUID = 1L;

    @Override
    void handleGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Optional<Degree> degree = degree(request);
        if (degree.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        form(request, Form.empty(degree.get())).send(response, HttpServletResponse.SC_OK);
    }

    @Override
    void handlePost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException, SQLException {
        Optional<Degree> degree = degree(request);
        if (degree.isEmpty()) {
            response.sendError(HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        Form form = Form.read(request, degree.get());
        if (form.document().isEmpty() || !form.invalidFields().isEmpty()) {
            form(request, form).send(response, HttpServletResponse.SC_BAD_REQUEST);
            return;
        }
        switch (registry().register(form.request(), form.candidate(), form.document().get())) {
            case Outcome.Registered(long number) -> {
                Visitor.remember(request, number, form.candidate().email());
                response.setStatus(HttpServletResponse.SC_SEE_OTHER);
                response.setHeader(
                        "Location", request.getContextPath() + "/status?number=" + number);
            }
            case Outcome.Duplicate() -> {
                Html page = Html.of(request);
                page.add(
                                "<h1>%s %s</h1>\n<p>%s</p>\n<p><a href=\"%s\">%s</a></p>\n",
                                page.text("register.in"),
                                page.text(degree.get().code()),
                                page.text("known"),
                                page.address("/status"),
                                page.text("follow"))
                        .send(response, HttpServletResponse.SC_CONFLICT);
            }
        }
    }

    private static Optional<Degree> degree(HttpServletRequest request) {
        String path = request.getPathInfo();
        return path == null ? Optional.empty() : Degree.of(path.substring(1));
    }

    private static Html form(HttpServletRequest request, Form form) {
        Html page = Html.of(request);
        Candidate candidate = form.candidate();
        page.add(
                "<h1>%s %s</h1>\n", page.text("register.in"), page.text(candidate.degree().code()));
        if (!form.invalidFields().isEmpty()) {
            page.add("<div class=\"errors\" role=\"alert\"><h2>%s</h2>\n<ul>", page.text("errors"));
            for (String field : form.invalidFields()) {
                page.add("<li><a href=\"#%s\">%s</a></li>", field, page.text("wrong." + field));
            }
            page.add("</ul></div>\n");
        }
        page.add(
                """
                <form method="post" enctype="multipart/form-data">
                <input type="hidden" name="request" value="%s">
                """,
                form.request());
        Field field = new Field(page, form.invalidFields());
        field.text("familyName", candidate.familyName(), "family-name", false);
        field.text("givenName", candidate.givenName(), "given-name", false);
        field.email("email", candidate.email(), true);
        field.text("subject", candidate.subject(), "off", false);
        field.file("document");
        return page.add("<p><button>%s</button></p>\n</form>\n", page.text("send"));
    }
}
