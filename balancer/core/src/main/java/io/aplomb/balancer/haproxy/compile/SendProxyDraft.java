package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.SendProxy.Detail;
import io.aplomb.balancer.model.SendProxy.Version;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Mutable PROXY protocol settings of a {@code server} line being parsed. */
final class SendProxyDraft {

    // Each version is toggled independently. If both are on, version 2 is sent.
    boolean v1;
    boolean v2;
    final Set<Detail> details = EnumSet.noneOf(Detail.class);
    final List<SendProxy.Field> fields = new ArrayList<>();

    SendProxyDraft copy() {
        SendProxyDraft copy = new SendProxyDraft();
        copy.v1 = v1;
        copy.v2 = v2;
        copy.details.addAll(details);
        copy.fields.addAll(fields);
        return copy;
    }

    SendProxy build() {
        if (v2) {
            return new SendProxy(Version.V2, details, fields);
        }
        return v1 ? new SendProxy(Version.V1, Set.of(), List.of()) : SendProxy.NONE;
    }
}
