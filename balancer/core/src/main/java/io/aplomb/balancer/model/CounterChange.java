package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * Update of one array element of a tracked stick table entry: {@code sc-inc-gpc}, {@code
 * sc-add-gpc} or {@code sc-set-gpt}.
 *
 * @param counter the tracking slot
 * @param element the array index
 * @param tag true to set a {@code gpt} tag, false to add to a {@code gpc} counter
 * @param expression computes the operand; null to use {@code value}
 */
public record CounterChange(
        int counter, int element, boolean tag, @Nullable SampleExpression expression, long value) {}
