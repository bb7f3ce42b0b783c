package io.aplomb.cluster.pcs;

import io.aplomb.cluster.model.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Implements {@code pcs constraint ticket}, which makes resources depend on a ticket. */
final class TicketCommands {

    static final String HEADING = "Ticket Constraints:";
    static final String NAME = "rsc_ticket";

    private static final String TICKET = "ticket";
    private static final String LOSS_POLICY = "loss-policy";
    private static final String ROLE = "rsc-role";
    private static final Set<String> LOSS_POLICIES = Set.of("fence", "stop", "freeze", "demote");

    /** The ticket names that booth accepts. */
    private static final Pattern NAMES = Pattern.compile("[\\w-]{1,63}");

    private TicketCommands() {}

    static Router router() {
        return new Router(
                "constraint ticket",
                Map.of(
                        "add", TicketCommands::add,
                        "delete", TicketCommands::delete,
                        "remove", TicketCommands::delete,
                        "set", TicketCommands::set,
                        "config", call -> Constraints.config(call, HEADING, NAME),
                        "show",
                                call -> {
                                    Deprecations.command("constraint ticket config", call);
                                    return Constraints.config(call, HEADING, NAME);
                                }),
                "config");
    }

    /** {@code TICKET [ROLE] RESOURCE [loss-policy=POLICY] [id=ID]}. */
    private static PcsResult add(Invocation call) {
        call.options().only("--force", "-f");
        int end = 0;
        while (end < call.args().size() && call.arg(end).indexOf('=') < 0) {
            end++;
        }
        if (end == 0) {
            throw InvalidCommand.because("Ticket not specified");
        }
        if (end != 2 && end != 3) {
            throw InvalidCommand.because(
                    "invalid resource specification: '%s'"
                            .formatted(String.join(" ", call.args().subList(1, end))));
        }
        String role = end == 3 ? call.arg(1) : "";
        Map<String, String> options =
                new LinkedHashMap<>(
                        PcsArguments.pairs(call.args().subList(end, call.args().size())));
        if (options.containsKey(ROLE)) {
            throw InvalidCommand.because(
                    "Resource role must not be specified among options, specify it before resource"
                            + " id");
        }
        if (!role.isEmpty()) {
            options.put(ROLE, role);
        }
        return add(call.arg(0), call.arg(end - 1), options, call);
    }

    private static PcsResult add(
            String ticket, String resource, Map<String, String> options, Invocation call) {
        ConstraintTargets.requireInSet(resource, call);
        check(ticket, options, call.reports());
        call.reports().stopOnErrors();
        Element constraint = Element.of(NAME, options).with(TICKET, ticket).with("rsc", resource);
        String role =
                Roles.forCib(
                        Roles.capitalized(options.getOrDefault(ROLE, "")),
                        Schema.hasCurrentRoleNames(call.cib()));
        constraint = role.isEmpty() ? constraint.without(ROLE) : constraint.with(ROLE, role);
        String id = options.get("id");
        if (id == null) {
            String suffix = role.isEmpty() ? "" : "-" + role;
            id = call.cib().newId("ticket-" + ticket + "-" + resource + suffix);
        } else {
            ConstraintIds.requireNewInSet(id, call);
        }
        Element added = constraint.with("id", id);
        Constraints.reportDuplicates(added, other -> isSame(added, other, call), call);
        call.cib().add("constraints", added);
        return call.done();
    }

    private static boolean isSame(Element one, Element other, Invocation call) {
        boolean currentRoleNames = Schema.hasCurrentRoleNames(call.cib());
        return one.attribute(TICKET, "").equals(other.attribute(TICKET, ""))
                && one.attribute("rsc", "").equals(other.attribute("rsc", ""))
                && Roles.forCib(one.attribute(ROLE, ""), currentRoleNames)
                        .equals(Roles.forCib(other.attribute(ROLE, ""), currentRoleNames));
    }

    private static void check(String ticket, Map<String, String> options, Reports reports) {
        OptionChecks.oneOf(LOSS_POLICY, options, LOSS_POLICIES, reports);
        checkName(ticket, reports);
        String role = options.getOrDefault(ROLE, "");
        String capitalized = Roles.capitalized(role);
        if (!role.isEmpty() && !Roles.ALL.contains(capitalized)) {
            reports.error(OptionChecks.invalidValue(role, "role", ListFormatter.list(Roles.ALL)));
        }
        if (Roles.isLegacy(capitalized)) {
            reports.deprecation(
                    ("Value '%s' of option role is deprecated and should not be used, use '%s'"
                                    + " value instead")
                            .formatted(role, Roles.primary(capitalized)));
        }
        Set<String> allowed = new TreeSet<>(Set.of("id", LOSS_POLICY));
        Set<String> names = new TreeSet<>(options.keySet());
        names.remove(ROLE);
        List<String> unknown = OptionChecks.unknown(names, allowed);
        if (!unknown.isEmpty()) {
            reports.error(OptionChecks.invalidNames(unknown, allowed, ""));
        }
    }

    private static void checkName(String ticket, Reports reports) {
        if (ticket.isBlank()) {
            reports.error("required option 'ticket' is missing");
        } else if (!NAMES.matcher(ticket).matches()) {
            reports.error(
                    "booth ticket name '%s' is not valid, use up to 63 alphanumeric characters or"
                                    .formatted(ticket)
                            + " dash");
        }
    }

    private static PcsResult set(Invocation call) {
        call.options().only("--force", "-f");
        ConstraintSets sets = ConstraintSets.parse(call);
        Map<String, String> options = sets.options(Set.of(LOSS_POLICY, TICKET), TICKET, call);
        Reports found = new Reports(false);
        OptionChecks.oneOf(LOSS_POLICY, options, LOSS_POLICIES, found);
        checkName(options.getOrDefault(TICKET, ""), found);
        Constraints.stop(found);
        return sets.add(NAME, options, call);
    }

    /** {@code delete TICKET RESOURCE}. */
    private static PcsResult delete(Invocation call) {
        call.options().only("-f");
        call.expectArgs(2, 2);
        String ticket = call.arg(0);
        String resource = call.arg(1);
        Element before = call.cib().section("constraints");
        call.cib()
                .changeSection(
                        "constraints",
                        section ->
                                Constraints.withoutResource(
                                        section,
                                        resource,
                                        one ->
                                                isOf(one, ticket)
                                                        && one.attribute("rsc", "")
                                                                .equals(resource),
                                        one -> isOf(one, ticket)));
        if (before.equals(call.cib().section("constraints"))) {
            throw InvalidCommand.because("no matching ticket constraint found");
        }
        return call.done();
    }

    private static boolean isOf(Element constraint, String ticket) {
        return constraint.is(NAME) && constraint.attribute(TICKET, "").equals(ticket);
    }
}
