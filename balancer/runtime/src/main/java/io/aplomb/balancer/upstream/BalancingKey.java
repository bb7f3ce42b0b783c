package io.aplomb.balancer.upstream;

import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.upstream.balance.BalanceKeys;
import io.aplomb.balancer.upstream.balance.KeyRange;
import io.aplomb.balancer.upstream.balance.Selection;
import io.aplomb.base.net.IpAddress;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.ListValue;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Extraction of the request bytes that a backend's load balancing algorithm hashes (manual 4.2
 * "balance").
 */
public final class BalancingKey {

    /** Stays small, because the names come from configurations. */
    private static final Map<String, FieldName> FIELD_NAMES = new ConcurrentHashMap<>();

    private BalancingKey() {}

    /** Sets the hash key, unless the request has nothing to hash. */
    public static void fill(Balance balance, Stream stream, ServerRequest serverRequest) {
        Selection selection = serverRequest.selection();
        HttpHead head = stream.requestHead();
        switch (balance) {
            case Balance.RoundRobin _,
                    Balance.SmoothRoundRobin _,
                    Balance.StaticRoundRobin _,
                    Balance.LeastConnections _,
                    Balance.LeastTime _,
                    Balance.LoadHeader _,
                    Balance.First _,
                    Balance.Random _,
                    Balance.ShortestExpectedDelay _,
                    Balance.NeverQueue _ -> {}
            case Balance.Source _, Balance.AddressHash _ ->
                    address(stream.client().source(), selection);
            case Balance.Destination _, Balance.Lblc _, Balance.Lblcr _ ->
                    address(stream.client().destination(), selection);
            case Balance.Uri uri -> uri(uri, head, selection);
            case Balance.UrlParameter(String name, boolean checkPost) ->
                    parameter(name, checkPost, head, stream, selection);
            case Balance.Header(String name, boolean domainOnly) ->
                    header(name, domainOnly, head, selection);
            case Balance.RdpCookie(String name) ->
                    rdpCookie(name, stream.requestPayload(), selection);
            case Balance.Hash hash -> {
                Value value = hash.key().evaluate(stream, SampleType.BIN);
                if (value instanceof Value.BinaryValue(byte[] bytes)) {
                    selection.key(bytes);
                }
            }
        }
    }

    private static void address(@Nullable IpAddress address, Selection selection) {
        if (address != null) {
            selection.key(address.toBytes());
        }
    }

    private static void uri(Balance.Uri uri, @Nullable HttpHead head, Selection selection) {
        if (head == null) {
            return;
        }
        BalanceKeys.UriPart part =
                new BalanceKeys.UriPart(
                        uri.whole(), uri.lengthLimit(), uri.depthLimit(), uri.pathOnly());
        byte[] bytes = head.array();
        selection.key(
                bytes, BalanceKeys.uri(bytes, head.targetOffset(), head.targetLength(), part));
    }

    private static void parameter(
            String name,
            boolean checkPost,
            @Nullable HttpHead head,
            Stream stream,
            Selection selection) {
        if (head == null) {
            return;
        }
        byte[] nameBytes = name.getBytes(StandardCharsets.ISO_8859_1);
        byte[] bytes = head.array();
        KeyRange range =
                BalanceKeys.parameter(bytes, head.queryOffset(), head.queryLength(), nameBytes);
        Payload body = stream.requestBody();
        if (range.isPresent()) {
            selection.key(bytes, range);
        } else if (checkPost && head.methodToken() == HttpMethod.POST && body != null) {
            byte[] posted = body.slice(0, body.length());
            selection.key(posted, BalanceKeys.parameter(posted, 0, posted.length, nameBytes));
        }
    }

    private static void header(
            String name, boolean domainOnly, @Nullable HttpHead head, Selection selection) {
        if (head == null) {
            return;
        }
        int index = head.indexOf(FIELD_NAMES.computeIfAbsent(name, FieldName::of));
        if (index < 0 || head.valueLength(index) == 0) {
            return;
        }
        byte[] bytes = head.array();
        int offset = head.valueOffset(index);
        // Only the first element of a list is hashed.
        int length = ListValue.elements(head.value(index)).getFirst().stripTrailing().length();
        selection.key(
                bytes,
                domainOnly
                        ? BalanceKeys.mainDomain(bytes, offset, length)
                        : new KeyRange(offset, length));
    }

    private static void rdpCookie(String name, @Nullable Payload payload, Selection selection) {
        if (payload == null) {
            return;
        }
        byte[] bytes = payload.slice(0, payload.length());
        selection.key(
                bytes,
                BalanceKeys.rdpCookie(
                        bytes, 0, bytes.length, name.getBytes(StandardCharsets.ISO_8859_1)));
    }
}
