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
        Platform platform = desired.platform();
        List<String> others =
                platform.entry().external()
                        ? platform.entry().on().stream()
                                .skip(1)
                                .map(machine -> platform.address(machine).toString())
                                .toList()
                        : List.of();
        for (Application each : platform.applications()) {
            URI first = desired.url(each.routing().path() + "/");
            String host = each.routing().host().orElse(first.getAuthority());
            if (paths.isEmpty()) {
                pages.add(new Page(first, host, others));
            }
            paths.stream()
                    .filter(path -> path.startsWith(each.routing().path() + "/"))
                    .forEach(path -> pages.add(new Page(desired.url(path), host, others)));
        }
        return pages;
    }
}
