package io.aplomb.balancer.protocol.http2;

import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpHead;

/**
 * First message written on a stream to a server. The head is read immediately and not retained.
 *
 * @param body the framing of the bytes that follow
 * @param length the body length in bytes, for {@code LENGTH}
 */
public record StreamRequest(HttpHead head, BodyKind body, long length) {}
