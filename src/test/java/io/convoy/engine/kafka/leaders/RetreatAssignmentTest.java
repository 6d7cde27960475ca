package io.convoy.engine.kafka.leaders;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.common.base.ByteSize;
import io.convoy.engine.kafka.model.Assignment;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.PartitionId;
import io.convoy.engine.kafka.model.PartitionState;
import io.convoy.engine.kafka.model.Replicas;
import io.convoy.engine.kafka.placement.AssignmentDecision;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Returns a partition that moves from brokers 1 to 3 to brokers 4 to 6. Each digit is a broker. */
class RetreatAssignmentTest {

    private static final PartitionId ID = new PartitionId("orders", 0);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a finished copy is discarded, 4123, 4123, '', '', 123",
        "a running copy is discarded, 4123, 123, 4, '', 123",
        "a copy that writes need stays, 4123, 42, '', '', 2413",
        "an owner's running copy continues, 5123, 123, 5, 23,",
        "an owner's removal continues, 4123, 413, '', 3, 142",
        "an owner's extra replica stays, 5123, 5123, '', '', 1523"
    })
    void onlyConvoysOwnChangesAreReverted(
            String name, String assigned, String inSync, String adding, String removing, @Nullable String expected) {
        Replicas replicas = new Replicas(
                parse(assigned),
                parse(inSync).stream().findFirst(),
                Set.copyOf(parse(inSync)),
                Set.copyOf(parse(adding)),
                Set.copyOf(parse(removing)));
        Assignment original = new Assignment(Map.of(ID, parse("123")));
        AssignmentDecision decision =
                new AssignmentDecision(original, new Assignment(Map.of(ID, parse("456"))), original, Map.of(), false);

        RetreatAssignment assignment = RetreatAssignment.of(
                List.of(new PartitionState(ID, replicas, ByteSize.parse("1MiB"), 2)),
                decision,
                Set.of(),
                broker -> broker.value() <= 3);

        assertThat(assignment.targets()).isEqualTo(expected == null ? Map.of() : Map.of(ID, parse(expected)));
    }

    private static List<BrokerId> parse(String digits) {
        return digits.chars().mapToObj(digit -> new BrokerId(digit - '0')).toList();
    }
}
