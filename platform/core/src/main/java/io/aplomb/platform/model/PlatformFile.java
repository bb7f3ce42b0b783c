package io.aplomb.platform.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The sites that one platform file describes. */
public record PlatformFile(Platform main, Optional<Platform> recovery) {
    /** Returns the main site, followed by the recovery site if there is one. */
    public List<Platform> sites() {
        return Stream.concat(Stream.of(main), recovery.stream()).toList();
    }

    /** Returns the site that has a machine. */
    public Optional<Platform> siteOf(String machine) {
        return sites().stream().filter(site -> site.machines().containsKey(machine)).findFirst();
    }
}
