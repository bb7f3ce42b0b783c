package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.site.ByteRange;
import java.util.List;

/**
 * The content of a response from a file.
 *
 * @param parts the parts to send, none for a response without a body
 * @param lengthBytes the declared length
 */
public record FileContent(OpenFile file, List<Part> parts, long lengthBytes) {
    /**
     * A text followed by a range of the file. Either may be empty.
     *
     * @param prefix the delimiter and fields in a multipart body
     */
    public record Part(String prefix, ByteRange range) {
        public long lengthBytes() {
            return prefix.length() + range.lengthBytes();
        }
    }
}
