package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Shows the status of a registration: the session's own, or one looked up by number and e-mail
 * address.
 */
public final class StatusServlet extends DatabaseServlet {

    private static final long serialVersionUID = 1L;

    private static final ZoneId ZONE = ZoneId.of("Africa/Algiers");

    /** The most digits that always fit a long. */
    private static final int NUMBER_DIGITS = 18;

    @Override
    void handleGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, SQLException {
        Optional<Registration> own = Optional.empty();
        Optional<Visitor> visitor = Visitor.of(request);
        if (visitor.isPresent()) {
            own = registry().find(visitor.get().number(), visitor.get().email());
        }
        if (own.isPresent()) {
            registration(request, own.get()).send(response, HttpServletResponse.SC_OK);
        } else {
            lookupForm(request, false).send(response, HttpServletResponse.SC_OK);
        }
    }

    @Override
    void handlePost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, SQLException {
        String number = parameter(request, "number");
        String email = parameter(request, "email").toLowerCase(Locale.ROOT);
        Optional<Registration> found =
                number.matches("[0-9]{1," + NUMBER_DIGITS + "}")
                        ? registry().find(Long.parseLong(number), email)
                        : Optional.empty();
        if (found.isEmpty()) {
            lookupForm(request, true).send(response, HttpServletResponse.SC_NOT_FOUND);
            return;
        }
        Visitor.remember(request, found.get().number(), email);
        response.setStatus(HttpServletResponse.SC_SEE_OTHER);
        response.setHeader("Location", request.getContextPath() + "/status?number=" + number);
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getParameter(name)).orElse("").strip();
    }

    private static Html lookupForm(HttpServletRequest request, boolean notFound) {
        Html page = Html.of(request);
        page.add("<h1>%s</h1>\n", page.text("follow"));
        page.add(
                notFound ? "<p class=\"errors\" role=\"alert\">%s</p>\n" : "<p>%s</p>\n",
                page.text(notFound ? "notFound" : "follow.text"));
        page.add("<form method=\"post\" action=\"%s\">\n", page.address("/status"));
        Field field = new Field(page, List.of());
        field.number("number", parameter(request, "number"));
        field.email("email", parameter(request, "email"), false);
        return page.add("<p><button>%s</button></p>\n</form>\n", page.text("show"));
    }

    private static Html registration(HttpServletRequest request, Registration registration) {
        Html page = Html.of(request);
        Candidate candidate = registration.candidate();
        DateTimeFormatter date =
                DateTimeFormatter.ofLocalizedDateTime(FormatStyle.LONG, FormatStyle.SHORT)
                        .withLocale(page.language().locale());
        page.add("<h1>%s</h1>\n<p>%s</p>\n<dl>\n", page.text("status"), page.text("status.text"));
        entry(page, "number", Long.toString(registration.number()));
        entry(page, "state", page.text("state.received"));
        entry(page, "degree", page.text(candidate.degree().code()));
        entry(page, "subject", candidate.subject());
        entry(page, "name", candidate.givenName() + " " + candidate.familyName());
        entry(page, "received", date.format(registration.receivedAt().atZone(ZONE)));
        return page.add(
                "<dt>%s</dt><dd><a href=\"%s\">%s</a> (%s %s)</dd>\n</dl>\n",
                page.text("document"),
                page.address("/document"),
                registration.fileName(),
                registration.fileBytes(),
                page.text("bytes"));
    }

    private static void entry(Html page, String name, String value) {
        page.add("<dt>%s</dt><dd id=\"%s\">%s</dd>\n", page.text(name), name, value);
    }
}
