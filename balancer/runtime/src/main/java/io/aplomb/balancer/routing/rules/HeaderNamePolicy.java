package io.aplomb.balancer.routing.rules;

import io.aplomb.balancer.model.HttpSettings.HeaderNames;
import io.aplomb.http.HttpHead;

/**
 * Implementation of {@code option http-restrict-req-hdr-names}. It protects applications that
 * convert names to variables and so confuse {@code x_real_ip} with {@code x-real-ip}.
 */
final class HeaderNamePolicy {

    private HeaderNamePolicy() {}

    /** Applies the policy. Returns false if the request must be rejected. */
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
        byte[] bytes = head.array();
        int start = head.nameOffset(index);
        for (int i = start; i < start + head.nameLength(index); i++) {
            int c = bytes[i];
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
