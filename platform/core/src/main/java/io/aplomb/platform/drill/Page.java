package io.aplomb.platform.drill;

import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A URL, and the name by which clients know its host.
 *
 * @param others the further addresses of that name, if the entry is external
 */
public record Page(URI url, String host, List<String> others) {
    /** Returns some pages at a site's address; by default the first page of each application. */
    public static List<Page> of(Desired desired, List<String> paths) {
        List<Page> pages = new ArrayList<>();
        for (Application each : desired.platform().applications()) {
            String prefix = each.routing().path() + "/";
            (paths.isEmpty() ? List.of(prefix) : paths)
                    .stream()
                            .filter(path -> path.startsWith(prefix))
                            .forEach(path -> pages.add(of(desired, each, path)));
        }
        return pages;
    }

    /** Returns the page without one of its addresses, if it has another. */
    public Page without(IpAddress address) {
        String literal = address.v6() ? "[" + address + "]" : address.toString();
        if (others.isEmpty() || !url.getHost().equals(literal)) {
            return new Page(
                    url,
                    host,
                    others.stream().filter(each -> !each.equals(address.toString())).toList());
        }
        String next =
                others.getFirst().contains(":") ? "[" + others.getFirst() + "]" : others.getFirst();
        return new Page(
                URI.create(url.toString().replaceFirst(Pattern.quote(literal), next)),
                host,
                others.subList(1, others.size()));
    }

    /** Returns a page of an application, at a site's address. The path can have a query. */
    public static Page of(Desired desired, Application application, String path) {
        Platform platform = desired.platform();
        List<String> others =
                platform.entry().external()
                        ? platform.entry().on().stream()
                                .skip(1)
                                .map(machine -> platform.address(machine).toString())
                                .toList()
                        : List.of();
        URI url = desired.url(path);
        return new Page(url, application.routing().host().orElse(url.getAuthority()), others);
    }
}
