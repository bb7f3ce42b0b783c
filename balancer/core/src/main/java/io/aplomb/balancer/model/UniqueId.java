package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import org.jspecify.annotations.Nullable;

/** {@code unique-id-format} and the optional {@code unique-id-header} that carries the ID. */
public record UniqueId(LogFormat format, @Nullable String header) {}
