package io.aplomb.progres.web;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A submitted registration form, valid or not.
 *
 * @param request the idempotency key issued with the form, or a new one
 * @param invalidFields the names of the invalid fields, in form order
 * @param document empty if the file is missing or was rejected
 */
record Form(
        UUID request,
        Candidate candidate,
        Optional<Document> document,
        List<String> invalidFields) {

    static final int TEXT_CHARACTERS = 100;
    static final int FILE_BYTES = 1 << 20;

    private static final int ADDRESS_CHARACTERS = 254; // RFC 5321, section 4.5.3.1.3
    private static final Pattern ADDRESS = Pattern.compile("[^@\\s]+@[^@\\s]+\\.[^@\\s.]+");
    private static final int KEY_CHARACTERS = 36;

    Form {
        invalidFields = List.copyOf(invalidFields);
    }

    static Form empty(Degree degree) {
        return new Form(
                UUID.randomUUID(),
                new Candidate(degree, "", "", "", ""),
                Optional.empty(),
                List.of());
    }

    /** Parses a multipart/form-data request. */
    static Form read(HttpServletRequest request, Degree degree)
            throws IOException, ServletException {
        Candidate candidate =
                new Candidate(
                        degree,
                        parameter(request, "familyName"),
                        parameter(request, "givenName"),
                        parameter(request, "email").toLowerCase(Locale.ROOT),
                        parameter(request, "subject"));
        Optional<Document> document = document(request.getPart("document"));
        List<String> invalidFields = new ArrayList<>();
        check(isText(candidate.familyName()), "familyName", invalidFields);
        check(isText(candidate.givenName()), "givenName", invalidFields);
        check(isAddress(candidate.email()), "email", invalidFields);
        check(isText(candidate.subject()), "subject", invalidFields);
        check(document.isPresent(), "document", invalidFields);
        return new Form(key(parameter(request, "request")), candidate, document, invalidFields);
    }

    private static void check(boolean valid, String field, List<String> invalidFields) {
        if (!valid) {
            invalidFields.add(field);
        }
    }

    private static String parameter(HttpServletRequest request, String name) {
        String value = request.getParameter(name);
        return value == null ? "" : value.strip();
    }

    private static boolean isText(String text) {
        return !text.isEmpty()
                && text.length() <= TEXT_CHARACTERS
                && text.chars().noneMatch(Character::isISOControl);
    }

    private static boolean isAddress(String text) {
        return text.length() <= ADDRESS_CHARACTERS && ADDRESS.matcher(text).matches();
    }

    /**
     * Parses the idempotency key. A client without one can still register, but cannot safely retry.
     */
    private static UUID key(String text) {
        try {
            return text.length() == KEY_CHARACTERS ? UUID.fromString(text) : UUID.randomUUID();
        } catch (IllegalArgumentException other) {
            return UUID.randomUUID();
        }
    }

    private static Optional<Document> document(Part part) throws IOException {
        if (part == null || part.getSize() == 0 || part.getSize() > FILE_BYTES) {
            return Optional.empty();
        }
        String name = Optional.ofNullable(part.getSubmittedFileName()).orElse("document");
        String plain = name.substring(Math.max(name.lastIndexOf('/'), name.lastIndexOf('\\')) + 1);
        try (InputStream content = part.getInputStream()) {
            return Optional.of(
                    new Document(
                            plain.replaceAll("[\\p{Cntrl}\"]", "_")
                                    .substring(0, Math.min(plain.length(), TEXT_CHARACTERS)),
                            content.readAllBytes()));
        }
    }
}
