package io.aplomb.balancer.protocol.http1;

import io.aplomb.http.BodyKind;
import io.aplomb.http.Dialect;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Handling of hop-by-hop fields (RFC 9110 section 7.6.1) in each {@link Dialect}. */
final class HopFields {
    /**
     * Fields that are kept even if Connection lists them, because other processing depends on them.
     */
    private static final Set<String> PROTECTED_FIELDS =
            Set.of(
                    "close",
                    "keep-alive",
                    "upgrade",
                    "te",
                    "connection",
                    "host",
                    "content-length",
                    "content-type",
                    "transfer-encoding",
                    "authorization",
                    "cookie",
                    "set-cookie",
                    "cache-control");

    /** Fields that concern one hop, also if this proxy has set them. */
    private static final Set<String> HOP_FIELDS = Set.of("connection", "upgrade", "te");

    /** Characters that no field name has. Some servers split an option at them, as Varnish does. */
    private static final Pattern SEPARATORS = Pattern.compile("[^-!#$%&'*+.^_`|~0-9a-z]+");

    private static final String TRAILERS = "trailers";
    private static final byte[] CLOSE = "close".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] KEEP_ALIVE = "keep-alive".getBytes(StandardCharsets.US_ASCII);

    private HopFields() {}

    /** Cleans a received head before any rule sees it. */
    static void afterReceive(HttpHead head) {
        if (hasSyntheticChunks(head)) {
            head.remove(FieldName.TRANSFER_ENCODING);
        }
        if (head.isUpgrade() && head.isRequest() && Framing.ofRequest(head) != BodyKind.NONE) {
            head.dropUpgrade();
        }
        if (head.dialect() == Dialect.RFC) {
            dropNominated(head);
        } else if (head.hasCloseOption() || head.hasKeepAliveOption()) {
            dropPersistence(head);
        }
    }

    /**
     * Cleans a head after the rules have run. The caller then adds the next hop's Connection field.
     */
    static void beforeSend(HttpHead head) {
        if (head.dialect() == Dialect.RFC) {
            head.remove(FieldName.CONNECTION);
            head.remove(FieldName.KEEP_ALIVE);
            head.remove(FieldName.PROXY_CONNECTION);
        } else {
            dropPersistence(head);
        }
        if (head.isRequest()) {
            keepOnlyTrailers(head);
        }
    }

    /**
     * Removes from a client's Connection field the names of the fields that this proxy has set. The
     * HAProxy dialect forwards that field, and the next hop would drop them, such as
     * X-Forwarded-For. HAProxy does not do this.
     */
    static void protectEditedFields(HttpHead request) {
        if (!request.hasOtherConnectionOption()) {
            return;
        }
        Set<String> edited = new HashSet<>();
        for (int i = 0; i < request.fieldCount(); i++) {
            if (request.isEdited(i)) {
                edited.add(request.name(i).toLowerCase(Locale.ROOT));
            }
        }
        edited.removeAll(HOP_FIELDS);
        removeOptions(request, option -> namesAny(option, edited));
    }

    private static boolean namesAny(String option, Set<String> names) {
        return SEPARATORS.splitAsStream(option.toLowerCase(Locale.ROOT)).anyMatch(names::contains);
    }

    /**
     * Restores the Transfer-Encoding added for an HTTP/2 message, which {@link #afterReceive} hides
     * from the rules because the peer did not send it.
     */
    static void declareChunks(HttpHead head) {
        if (hasSyntheticChunks(head)) {
            Framing.restoreFields(head);
        }
    }

    private static boolean hasSyntheticChunks(HttpHead head) {
        return head.majorVersion() == 2 && head.isChunked();
    }

    /**
     * Reduces TE to {@code trailers}, which is valid on every hop that preserves trailers. gRPC
     * requires it.
     */
    private static void keepOnlyTrailers(HttpHead head) {
        for (int at = head.indexOf(FieldName.TE); at >= 0; at = head.indexOf(FieldName.TE, at)) {
            if (options(head, at).contains(TRAILERS) && head.setValueAt(at, TRAILERS)) {
                at++;
            } else {
                head.removeAt(at);
            }
        }
    }

    private static void dropPersistence(HttpHead head) {
        for (int at = head.indexOf(FieldName.CONNECTION);
                at >= 0;
                at = head.indexOf(FieldName.CONNECTION, at)) {
            boolean alone =
                    head.valueEqualsIgnoreCase(at, KEEP_ALIVE)
                            || head.valueEqualsIgnoreCase(at, CLOSE);
            if (!alone && keepOtherOptions(head, at, HopFields::isPersistence)) {
                at++;
            } else {
                head.removeAt(at);
            }
        }
    }

    private static boolean isPersistence(String option) {
        return option.equalsIgnoreCase("close") || option.equalsIgnoreCase("keep-alive");
    }

    private static void removeOptions(HttpHead head, Predicate<String> removed) {
        for (int at = head.indexOf(FieldName.CONNECTION);
                at >= 0;
                at = head.indexOf(FieldName.CONNECTION, at)) {
            if (keepOtherOptions(head, at, removed)) {
                at++;
            } else {
                head.removeAt(at);
            }
        }
    }

    /** Removes options from a Connection field. Returns whether other options remain. */
    private static boolean keepOtherOptions(HttpHead head, int at, Predicate<String> removed) {
        List<String> all = options(head, at);
        List<String> others = all.stream().filter(removed.negate()).toList();
        return !others.isEmpty()
                && (others.size() == all.size() || head.setValueAt(at, String.join(",", others)));
    }

    private static void dropNominated(HttpHead head) {
        if (!head.hasOtherConnectionOption()) {
            return;
        }
        List<String> names = new ArrayList<>();
        for (int at = head.indexOf(FieldName.CONNECTION);
                at >= 0;
                at = head.indexOf(FieldName.CONNECTION, at + 1)) {
            names.addAll(options(head, at));
        }
        for (String name : names) {
            if (!PROTECTED_FIELDS.contains(name.toLowerCase(Locale.ROOT))
                    && FieldName.isValid(name)) {
                head.remove(FieldName.of(name));
            }
        }
    }

    private static List<String> options(HttpHead head, int at) {
        return Arrays.stream(head.value(at).split(",")).map(String::strip).toList();
    }
}
