package io.aplomb.progres.web;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Optional;

/**
 * The registration that a session may view.
 *
 * @param number the registration number
 * @param email the address that, with the number, authenticates its owner
 */
record Visitor(long number, String email) {

    private static final String NUMBER = "number";
    private static final String EMAIL = "email";

    /** Associates the session with a registration. */
    static void remember(HttpServletRequest request, long number, String email) {
        HttpSession session = request.getSession();
        if (!session.isNew()) {
            request.changeSessionId(); // Prevents session fixation.
        }
        session.setAttribute(NUMBER, number);
        session.setAttribute(EMAIL, email);
    }

    static Optional<Visitor> of(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return session != null
                        && session.getAttribute(NUMBER) instanceof Long number
                        && session.getAttribute(EMAIL) instanceof String email
                ? Optional.of(new Visitor(number, email))
                : Optional.empty();
    }
}
