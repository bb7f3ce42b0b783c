package io.aplomb.cluster.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the recorded form of a command holds no password. */
final class CommandSummaryTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    pcs resource update d passwd=hunter2 | pcs resource update d passwd=***
                    pcs stonith create f fence_ipmilan password=1234 ip=192.0.2.1 | pcs stonith create f fence_ipmilan password=*** ip=192.0.2.1
                    pcs resource update d options=-phunter2 op monitor interval=10s | pcs resource update d options=*** op monitor interval=10s
                    pcs alert recipient add a https://example.org/hook/hunter2 | pcs alert recipient add a ***
                    pcs property set stonith-enabled=false | pcs property set stonith-enabled=false
                    cibadmin -M -X <nvpair/value="hunter2"/> | cibadmin -M -X ***
                    cibadmin -M --xml-text=<a/b="hunter2"/> | cibadmin -M --xml-text=***
                    crm_attribute -n db -v hunter2 -q | crm_attribute -n db -v *** -q
                    crm_attribute -n db -vhunter2 | crm_attribute -n db -v ***
                    crm_attribute -n db --update=1234 | crm_attribute -n db --update ***
                    """)
    void values_areMaskedUnlessHarmless(String command, String expected) {
        List<String> arguments = List.of(command.split(" "));

        assertThat(CommandSummary.of(arguments.getFirst(), arguments.subList(1, arguments.size())))
                .isEqualTo(expected);
    }
}
