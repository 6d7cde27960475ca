package io.convoy.ui.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.convoy.program.decide.LimitUse;
import io.convoy.program.form.ProgramSerializer;
import io.convoy.program.model.LimitBound;
import java.util.List;
import org.junit.jupiter.api.Test;

class LimitMeterTest {

    @Test
    void eachLimitIsOneMeterThatShowsItsFullestValue() {
        List<LimitBound> bounds = ProgramSerializer.parse(
                        "limits: {clusters: 4, rules: [{by: region, clusters: 4}, {by: fleet, bytesPerSecond: 8GiB}]}")
                .limits()
                .bounds();
        List<LimitUse> uses = List.of(
                new LimitUse(bounds.get(0).describe("fleet"), 4, 4),
                new LimitUse(bounds.get(1).describe("aws/east"), 1, 4),
                new LimitUse(bounds.get(1).describe("aws/west"), 3, 4),
                new LimitUse(bounds.get(2).describe("fleet"), 512L << 20, 8L << 30));

        assertThat(LimitMeter.listAll(bounds, uses, List.of()))
                .extracting(
                        LimitMeter::title,
                        meter -> meter.amount().replace('\u00a0', ' '),
                        LimitMeter::note,
                        LimitMeter::isFull)
                .containsExactly(
                        tuple("Clusters", "4 of 4", "", true),
                        tuple("Clusters per region", "3 of 4", "aws/west", false),
                        tuple("Copy rate", "512 MiB/s of 8 GiB/s", "", false));
    }
}
