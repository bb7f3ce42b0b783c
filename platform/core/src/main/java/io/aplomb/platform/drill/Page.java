package io.aplomb.platform.drill;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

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
