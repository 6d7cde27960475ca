package io.convoy.engine.cassandra.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.engine.cassandra.model.TokenRange;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedRangesTest {

    private final MovedRanges moved =
            new MovedRanges(Map.of(3, List.of(new TokenRange("10", "20"), new TokenRange("90", "-90"))));

    @ParameterizedTest
    @CsvSource({
        "10,20,true",
        "10,30,true",
        "0,15,true",
        "12,14,true",
        "95,99,true",
        "80,-80,true",
        "5,5,true",
        "0,10,false",
        "20,90,false",
        "-90,0,false"
    })
    void aRangeIsRepairedIfItOverlapsAMovedOne(String left, String right, boolean isRepaired) {
        assertThat(moved.select(3).test(new TokenRange(left, right))).isEqualTo(isRepaired);
    }

    @Test
    void everythingIsRepairedAfterTheFactorHasChanged() {
        assertThat(moved.select(2)).accepts(new TokenRange("20", "90"));
    }
}
