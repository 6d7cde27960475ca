package io.convoy.cassandra.marks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCountsTest {

    @ParameterizedTest
    @CsvSource({
        "Hints_not_stored-/127.0.0.1.7000, 127.0.0.1",
        "Hints_not_stored-node-1.example.com/10.0.0.9.7000, 10.0.0.9",
        "Hints_not_stored-/[fd00.0.0.0.0.0.0.1].7000, fd00:0:0:0:0:0:0:1",
    })
    void aNodesAddressStandsInTheNameOfItsCounter(String metric, String address) {
        assertThat(NodeHintCounts.parseAddress(metric)).isEqualTo(address);
    }

    @ParameterizedTest
    @CsvSource({
        "max_hints_size_per_host,0B,true",
        "max_hints_size_per_host,10GiB,false",
        "enforce_native_deadline_for_hints,false,true",
        "enforce_native_deadline_for_hints,true,false",
        "hinted_handoff_disabled_datacenters,[dc_new],false"
    })
    void someSettingsDropHintsWithoutCountingThem(String name, String value, boolean counts) {
        assertThat(NodeHintCounts.countsEveryLostHint(Map.of(name, Optional.of(value))))
                .isEqualTo(counts);
    }
}
