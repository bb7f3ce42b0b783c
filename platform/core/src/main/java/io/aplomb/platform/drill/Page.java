package io.aplomb.platform.drill;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.Application;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/** A URL, and the name by which clients know its host. */
public record Page(URI url, String host) {
    /** Returns some pages at a site's address; by default the first page of each application. */
    public static List<Page> of(Desired desired, List<String> paths) {
        List<Page> pages = new ArrayList<>();
        for (Application each : desired.platform().applications()) {
            URI first = desired.url(each.routing().path() + "/");
            String host = each.routing().host().orElse(first.getAuthority());
            if (paths.isEmpty()) {
                pages.add(new Page(first, host));
            }
            paths.stream()
                    .filter(path -> path.startsWith(each.routing().path() + "/"))
                    .forEach(path -> pages.add(new Page(desired.url(path), host)));
        }
        return pages;
    }
}
