package io.aplomb.monitoring.mon;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.config.Status;
import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.AlertPeriod.After;
import io.aplomb.monitoring.model.AlertPeriod.Every;
import io.aplomb.monitoring.model.AlertPeriod.ExitRange;
import io.aplomb.monitoring.model.AlertPeriod.RepeatCondition;
import io.aplomb.monitoring.model.AlertPeriod.Trigger;
import io.aplomb.monitoring.model.MonitorConfig;
import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.model.Service.Objective;
import io.aplomb.monitoring.model.ServiceName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MonFileTest {

    private static final String PLATFORM =
            """
            # the platform PROGRES
            alertdir = /etc/mon/alert.d:/usr/lib/mon/alert.d
            maxprocs = 20
            randstart = 10s
            dep_behavior = a

            hostgroup web tomcat1 tomcat2
                tomcat3

            hostgroup routers gw1 \\
                gw2

            watch routers
                service ping
                    interval 1m
                    monitor fping.monitor
                    period wd {Sun-Sat}
                        alert file.alert log

            watch web
                service http
                    description "the application"
                    interval 30s
                    failure_interval 10s
                    randskew 5s
                    monitor http.monitor -u "/a b" -m 'Bon\\'jour'
                    depend routers:ping && !(SELF:maintenance or 0)
                    exclude_hosts tomcat3
                    exclude_period wd {Sun} hr {3am}
                    APLOMB_TARGET=99,95 %
                    APLOMB_HOSTS=1
                    SECRET=a = b
                    period wd {Mon-Fri} hr {7am-10pm}
                        alertevery 1h observe_detail
                        alertafter 3 30m
                        numalerts 5
                        alert exit=10-20 mail.alert -S "web is ill" admin@example.org
                        upalert mail.alert admin@example.org
                    period night: wd {Mon-Fri} hr {7am-10pm}
                        no_comp_alerts
                        alertafter 90s
                        alert page.alert
                service maintenance
                    period
                        alert file.alert log
            """;

    private static MonitorConfig config(String text) {
        MonFile.Result read = MonFile.read("mon.cf", text);
        assertThat(read.config()).as("%s", rendered(read)).isPresent();
        return read.config().get();
    }

    private static String rendered(MonFile.Result read) {
        return read.diagnostics().stream()
                .map(Diagnostic::render)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void file_ofAPlatform_meansWhatMonReads() {
        MonitorConfig config = config(PLATFORM);

        assertThat(config.settings().maxProcesses()).isEqualTo(20);
        assertThat(config.settings().randomStartMs()).isEqualTo(10_000);
        assertThat(config.groups())
                .isEqualTo(
                        Map.of(
                                "web",
                                List.of("tomcat1", "tomcat2", "tomcat3"),
                                "routers",
                                List.of("gw1", "gw2")));
        Service http = config.service(new ServiceName("web", "http")).orElseThrow();
        assertThat(http.monitor().orElseThrow().arguments())
                .containsExactly("-u", "/a b", "-m", "Bon\\'jour");
        assertThat(http.schedule().failureIntervalMs()).isEqualTo(10_000);
        assertThat(http.environment()).containsEntry("SECRET", "a = b");
        assertThat(http.objective()).isEqualTo(new Objective("application", 0.9995, 1));
        assertThat(http.excludedHosts()).containsExactly("tomcat3");
        assertThat(http.dependencies().alerts().orElseThrow().services())
                .containsExactly(
                        new ServiceName("routers", "ping"), new ServiceName("web", "maintenance"));
        assertThat(
                        http.dependencies()
                                .alerts()
                                .orElseThrow()
                                .holds(each -> each.group().equals("routers")))
                .isTrue();
        assertThat(http.dependencies().alerts().orElseThrow().holds(_ -> true)).isFalse();
    }

    @Test
    void periods_withAlerts_keepTheirRules() {
        List<AlertPeriod> periods =
                config(PLATFORM).service(new ServiceName("web", "http")).orElseThrow().periods();

        AlertPeriod day = periods.getFirst();
        assertThat(day.every()).isEqualTo(new Every(3_600_000, RepeatCondition.DETAIL));
        assertThat(day.after()).isEqualTo(new After(3, 1_800_000));
        assertThat(day.limit()).isEqualTo(5);
        assertThat(day.alerts().getFirst().exits()).contains(new ExitRange(10, 20));
        assertThat(day.alerts().getFirst().invocation().arguments())
                .containsExactly("-S", "web is ill", "admin@example.org");
        assertThat(day.alerts().getLast().trigger()).isEqualTo(Trigger.UP);
        AlertPeriod night = periods.getLast();
        assertThat(night.label()).isEqualTo("night");
        assertThat(night.uncoupled()).isTrue();
        assertThat(night.after()).isEqualTo(new After(0, 90_000));
        assertThat(night.every()).isEqualTo(new Every(0, RepeatCondition.SUMMARY));
        assertThat(night.exits()).isEqualTo(Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '^',
            value = {
                "maxprcs = 3 ^ 1:1: unknown directive 'maxprcs' ^ did you mean 'maxprocs'?",
                "monremote = x ^ 1:1: 'monremote' is not supported ^ let the cluster run a single `aplomb mon` instead; see docs/guides/monitoring.md",
                "randstart = 3 ^ 1:13: randstart: '3' is not a valid time ^ write a number above 0 with s,"
                        + " m, h or d, such as 30s or 1.5h",
                "service http ^ 1:1: 'service' is outside a record ^ a blank line ended the preceding watch: remove that line",
                "watch a~ service s~ intervall 1m ^ 3:1: unknown directive 'intervall' ^ did you mean"
                        + " 'interval'?",
                "watch a~ service s~ alert x ^ 3:1: 'alert' belongs to a period ^ write a period"
                        + " before it, such as: period wd {Sun-Sat}",
                "watch a~ service s~ period~ depend a:s ^ 4:1: 'depend' belongs to the service, not"
                        + " to a period ^ write it before the first period of the service",
                "watch a~ service s~ period wd {Mon-Fr1} hr {7am-30pm} ^ 3:25: '30pm' is not a valid value for hr ^ the range is 0 to 23",
                "watch a~ service s~ depend a:s && ^ 3:14: a service is missing here ^ write"
                        + " services as GROUP:SERVICE or SELF:SERVICE, between them && or ||",
                "watch a~ service s~ depend b:s ^ 2:1: a:s depends on b:s, which is not defined ^ did"
                        + " you mean 'a:s'?",
                "watch a~ service s~ depend a:s ^ 2:1: a:s depends on itself ^ remove one of the dependencies in the cycle",
                "watch a~ service s~ monitor x 'y ^ 3:11: unterminated quote ^ write a second"
                        + " ' where the word ends",
                "watch a~ service s~ interval 10m~ period~ alertafter 4 30m ^ 5:12: alertafter: 4"
                        + " failures cannot occur within that time ^ the interval is 600 s: allow more"
                        + " than 1800 s",
                "watch a~ service s~ APLOMB_TARGT=1 ^ 3:14: APLOMB_TARGT is not known ^ there are"
                        + " APLOMB_TARGET, APLOMB_LAYER, APLOMB_HOSTS"
            })
    void error_isReportedWithPositionAndSuggestion(String text, String message, String advice) {
        MonFile.Result read = MonFile.read("mon.cf", text.replace("~ ", "\n"));

        assertThat(read.config()).isEmpty();
        Diagnostic first =
                read.diagnostics().stream()
                        .filter(each -> each.severity() == Severity.ERROR)
                        .findFirst()
                        .orElseThrow();
        assertThat(first.position() + ": " + first.message()).isEqualTo("mon.cf:" + message);
        assertThat(first.suggestion()).isEqualTo(advice);
    }

    /** Checks that every directive in the table has a handler. */
    @Test
    void directives_ofTheTable_areAllHandled() {
        for (Directive each : DirectiveTable.all()) {
            String text =
                    switch (each.scope()) {
                        case VARIABLE -> each.name() + " = " + sample(each.name());
                        case RECORD -> each.name() + " a b";
                        case SERVICE ->
                                "watch a\nservice s\nservice t\n"
                                        + each.name()
                                        + " "
                                        + sample(each.name());
                        case PERIOD ->
                                "watch a\nservice s\nperiod x: wd {Mon}\n"
                                        + each.name()
                                        + " "
                                        + sample(each.name());
                    };
            MonFile.Result read = MonFile.read("mon.cf", text);
            assertThat(read.config().isPresent())
                    .as("%s: %s", each, rendered(read))
                    .isEqualTo(each.status() != Status.REFUSED);
            assertThat(rendered(read).contains("has no effect"))
                    .as("%s", each)
                    .isEqualTo(each.status() == Status.ACCEPTED);
        }
    }

    private static String sample(String name) {
        return switch (name) {
            case "dep_behavior" -> "m";
            case "histlength", "maxprocs", "trapport", "numalerts", "alertexitrange" -> "3";
            case "exclude_period", "period" -> "wd {Tue}";
            case "depend", "alertdepend", "monitordepend", "hostdepend" -> "a:s";
            case "unack_summary", "startupalerts_on_reset", "dtlogging" -> "yes";
            case "no_comp_alerts", "alerts_dont_count", "allow_empty_group" -> "";
            case "service" -> "u";
            default -> "5m";
        };
    }

    @Test
    void layer_ofAMonitor_isTheSameHoweverItIsNamed() {
        for (String prefix : List.of("", "aplomb:", "/usr/lib/mon/mon.d/")) {
            assertThat(new ObjectiveReader().objective(prefix + "postgresql.monitor").layer())
                    .isEqualTo("database");
        }
    }
}
