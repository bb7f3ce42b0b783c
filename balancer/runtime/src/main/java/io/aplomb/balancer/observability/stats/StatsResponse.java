package io.aplomb.balancer.observability.stats;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** An HTTP response without framing. Callers must not modify the body. */
public record StatsResponse(int status, List<Field> fields, byte[] body) {

    public StatsResponse {
        fields = List.copyOf(fields);
    }

    /** A header field. */
    public record Field(String name, String value) {}

    static StatsResponse text(int status, String contentType, String body, Field... more) {
        List<Field> fields = new ArrayList<>();
        fields.add(new Field("cache-control", "no-cache"));
        fields.add(new Field("content-type", contentType));
        fields.addAll(List.of(more));
        return new StatsResponse(status, fields, body.getBytes(StandardCharsets.UTF_8));
    }
}
