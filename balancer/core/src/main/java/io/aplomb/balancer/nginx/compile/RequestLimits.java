package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reader of {@code limit_req} and {@code limit_req_zone}. */
final class RequestLimits {
    private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,8})(?:r/([sm]))?");
    private static final List<String> PARAMETERS = List.of("zone", "burst", "delay", "nodelay");
    private static final int MAX_BURST = 1_000_000_000;

    /** The size of one key's state in nginx, which determines how many keys a zone holds. */
    private static final int STATE_BYTES = 128;

    private RequestLimits() {}

    static NginxScope.RequestLimits of(Level level, Interpolator text, NginxDiagnostics findings)
            throws InvalidLineException {
        List<NginxScope.RequestLimit> limits = new ArrayList<>();
        for (Directive line : level.all("limit_req")) {
            limits.add(read(line, zone(line, level, findings), text, findings));
        }
        return new NginxScope.RequestLimits(
                limits,
                level.isOn("limit_req_dry_run", false),
                Limits.logLevel(level, "limit_req_log_level", findings));
    }

    private static Directive zone(Directive line, Level level, NginxDiagnostics findings)
            throws InvalidLineException {
        List<Directive> zones = level.all("limit_req_zone");
        for (Directive each : zones) {
            if (Limits.zone(each).equals(Limits.zone(line))) {
                return each;
            }
        }
        throw findings.unknown(
                line.at(0), "zone", Limits.zone(line), zones.stream().map(Limits::zone).toList());
    }

    private static NginxScope.RequestLimit read(
            Directive line, Directive zone, Interpolator text, NginxDiagnostics findings)
            throws InvalidLineException {
        for (ConfigToken token : line.arguments()) {
            if (!PARAMETERS.contains(token.text().split("=", 2)[0])) {
                throw findings.unknown(token, "parameter", token.text(), PARAMETERS);
            }
        }
        Matcher rate = RATE.matcher(parameter(zone, "rate=").orElse(""));
        if (!rate.matches()) {
            throw findings.refuse(
                    zone.arguments().getLast(),
                    "a rate is missing",
                    "write for example rate=10r/s");
        }
        ConfigToken at = zone.at(0);
        String size = parameter(zone, "zone=").orElse("").replaceFirst("^[^:]*:", "");
        long keys =
                Quantities.bytes(new ConfigToken(size, false, at.position(), at.width()), findings)
                        / STATE_BYTES;
        int burst =
                Quantities.number(
                        line.name(), parameter(line, "burst=").orElse("0"), 0, MAX_BURST, findings);
        int undelayed =
                parameter(line, "nodelay").isPresent()
                        ? burst
                        : Quantities.number(
                                line.name(),
                                parameter(line, "delay=").orElse("0"),
                                0,
                                MAX_BURST,
                                findings);
        return new NginxScope.RequestLimit(
                Limits.zone(zone),
                Math.clamp(keys, 1, Integer.MAX_VALUE),
                findings.compile(at, text.format(at)),
                Long.parseLong(rate.group(1)) * 1_000 / ("m".equals(rate.group(2)) ? 60 : 1),
                burst,
                undelayed);
    }

    private static Optional<String> parameter(Directive line, String prefix) {
        return line.arguments().stream()
                .map(ConfigToken::text)
                .filter(text -> text.startsWith(prefix))
                .map(text -> text.substring(prefix.length()))
                .findFirst();
    }
}
