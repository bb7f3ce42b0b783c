package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import org.jspecify.annotations.Nullable;

/**
 * {@code sc-inc-gpc}, {@code sc-add-gpc}, {@code sc-set-gpt}: a change of one element of an array
 * that the table of a tracked counter stores.
 *
 * @param counter which of those tracked
 * @param element of the array
 * @param tag whether the tag {@code gpt} is set; otherwise the counter {@code gpc} grows
 * @param expression what gives the number; null when it is {@code value}
 */
public record CounterChange(
        int counter, int element, boolean tag, @Nullable SampleExpression expression, long value) {}
