package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compiled sample expression: a fetch followed by converters. Immutable and thread-safe. */
public final class SampleExpression {

    private static final Set<String> PARSERS =
            Set.of("fix_is_valid", "fix_tag_value", "mqtt_is_valid", "mqtt_field_value");

    /** The fetches with which rules usually read names and paths. */
    private static final Set<String> READERS =
            Set.of(
                    "base",
                    "hdr",
                    "path",
                    "query",
                    "req.fhdr",
                    "req.hdr",
                    "ssl_fc_sni",
                    "url",
                    "var");

    private static final Set<String> TEXT_FILTERS =
            Set.of("field", "host_only", "lower", "upper", "word");

    private final String source;
    private final Signature fetchSignature;
    private final CompiledFetch fetch;
    private final List<Step> steps;
    private final List<Reference> references;
    private final SampleType outputType;

    public SampleExpression(
            String source,
            Signature fetchSignature,
            CompiledFetch fetch,
            List<Step> steps,
            List<Reference> references) {
        this.source = source;
        this.fetchSignature = fetchSignature;
        this.fetch = fetch;
        this.steps = List.copyOf(steps);
        this.references = List.copyOf(references);
        SampleType type = fetchSignature.output();
        for (Step step : steps) {
            type = step.signature().outputFor(type);
        }
        this.outputType = type;
    }

    /** Returns the sample, or null if the fetch found nothing or a converter failed. */
    public @Nullable Value evaluate(SampleContext context) {
        return convert(context, fetch.fetch(context));
    }

    /** Returns the sample cast to the given type, or null if there is none or the cast fails. */
    public @Nullable Value evaluate(SampleContext context, SampleType wanted) {
        Value value = evaluate(context);
        return value == null ? null : value.castTo(wanted);
    }

    /** Returns the sample as text, or null if there is none. */
    public @Nullable String evaluateText(SampleContext context) {
        Value value = evaluate(context);
        return value == null ? null : value.asText();
    }

    /** Returns whether any occurrence of the sample passes the test. Used by ACLs. */
    public boolean any(SampleContext context, Predicate<Value> test) {
        return fetch.any(
                context,
                raw -> {
                    Value value = convert(context, raw);
                    return value != null && test.test(value);
                });
    }

    /** Returns the output type, which is ANY if it is known only at run time. */
    public SampleType outputType() {
        return outputType;
    }

    /** Returns the kinds of data that the fetch reads. */
    public Set<Requirement> requires() {
        return fetchSignature.requires();
    }

    /** Returns the names that the configuration must declare for this expression. */
    public List<Reference> references() {
        return references;
    }

    /**
     * Returns true if an evaluation is known to have no effect, and to give the same sample until a
     * rule acts.
     */
    public boolean onlyReads() {
        return READERS.contains(fetchSignature.name())
                && steps.stream().allMatch(step -> TEXT_FILTERS.contains(step.signature().name()));
    }

    /** Returns whether any converter follows the fetch. */
    public boolean hasConverters() {
        return !steps.isEmpty();
    }

    /**
     * Returns the first requirement that is unavailable at the point, or null if all are available.
     */
    public @Nullable Requirement missingAt(EvaluationStage point) {
        Set<Requirement> missing = EnumSet.noneOf(Requirement.class);
        missing.addAll(requires());
        missing.removeAll(point.available());
        return missing.isEmpty() ? null : missing.iterator().next();
    }

    /**
     * Returns whether more input could still change or produce the sample, in which case a content
     * rule should keep waiting. Returns false once the input is final.
     */
    public boolean mayChange(SampleContext context) {
        if (context.inputIsFinal()) {
            return false;
        }
        boolean headMissing =
                (requires().contains(Requirement.REQUEST_HEAD)
                                && context.requestHead() == null
                                && !context.isNotHttp())
                        || (requires().contains(Requirement.RESPONSE_HEAD)
                                && context.responseHead() == null);
        return headMissing || (fetch.mayChange(context) && !hasParserResult(context));
    }

    /**
     * Returns whether a message-parsing converter has produced its result. Such a converter yields
     * nothing until it has enough input, and further input does not change the result.
     */
    private boolean hasParserResult(SampleContext context) {
        return steps.stream().anyMatch(step -> PARSERS.contains(step.signature().name()))
                && evaluate(context) != null;
    }

    /** Returns the source text. */
    public String source() {
        return source;
    }

    @Override
    public String toString() {
        return source;
    }

    private @Nullable Value convert(SampleContext context, @Nullable Value raw) {
        Value value = raw;
        for (int i = 0; i < steps.size() && value != null; i++) {
            Step step = steps.get(i);
            Value input = value.castTo(step.signature().input());
            value = input == null ? null : step.converter().convert(context, input);
        }
        return value;
    }

    /** One converter bound to its arguments. */
    public record Step(Signature signature, CompiledConverter converter) {}
}
