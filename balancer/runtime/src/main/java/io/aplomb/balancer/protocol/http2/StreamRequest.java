package io.aplomb.balancer.protocol.http2;

import io.aplomb.http.BodyKind;
import io.aplomb.http.HttpHead;

/**
 * What is written first on a stream to a server; the head is read at once and not kept.
 *
 * @param body how the octets that follow are framed
 * @param length of a body of the kind {@code LENGTH}, in bytes
 */
public record StreamRequest(HttpHead head, BodyKind body, long length) {}
