package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.HttpSettings.HeaderNames;
import io.aplomb.http.HttpHead;

/**
 * {@code option http-restrict-req-hdr-names}: applications that turn names into variables take
 * {@code x_real_ip} for {@code x-real-ip}.
 */
final class HeaderNamePolicy {

    private HeaderNamePolicy() {}

    /** Whether the request may go on. */
    static boolean apply(HeaderNames policy, HttpHead request) {
        if (policy == HeaderNames.PRESERVE) {
            return true;
        }
        for (int i = request.fieldCount() - 1; i >= 0; i--) {
            if (!isPlain(request, i)) {
                if (policy == HeaderNames.REJECT) {
                    return false;
                }
                request.removeAt(i);
            }
        }
        return true;
    }

    private static boolean isPlain(HttpHead head, int index) {
        byte[] octets = head.array();
        int start = head.nameOffset(index);
        for (int i = start; i < start + head.nameLength(index); i++) {
            int c = octets[i];
            boolean plain =
                    (c >= 'a' && c <= 'z')
                            || (c >= 'A' && c <= 'Z')
                            || (c >= '0' && c <= '9')
                            || c == '-';
            if (!plain) {
                return false;
            }
        }
        return true;
    }
}
