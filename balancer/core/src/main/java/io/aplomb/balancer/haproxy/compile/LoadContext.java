package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Diagnostics;

/** State shared by all directive handlers during one configuration load. */
record LoadContext(
        Paths paths,
        LoadOptions options,
        Diagnostics diagnostics,
        Expressions expressions,
        GlobalDraft global,
        SharedSections shared) {}
