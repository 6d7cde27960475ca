package io.convoy.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.kafka.model.BrokerId;
import io.convoy.kafka.model.PartitionState;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongThrottleTest {

    private static final String SENDING = "leader.replication.throttled.replicas";

    @Test
    void everyCopyOverTheLinkIsThrottledWhileSpentListsGoAndWhatOthersHaveSetStays() {
        SimulatedLooks move = new SimulatedLooks(360, 3, 400_000_000_000L);
        move.admin.settingsOf("topic7").put(SENDING, "99:99");
        List<Integer> letters = new ArrayList<>();

        while (move.look()) {
            move.pass();
            letters.add(move.throttles.letters());
            for (PartitionState copy : move.cluster.moving()) {
                BrokerId leader = copy.replicas().leader().orElseThrow();
                if (leader.value() <= 3) {
                    assertThat(move.admin
                                    .settingsOf(copy.id().topic())
                                    .getOrDefault(SENDING, "")
                                    .split(",", -1))
                            .contains(copy.id().partition() + ":" + leader);
                }
            }
        }
        move.lift();

        assertThat(move.cluster.kafka().partitions())
                .allMatch(partition -> move.cluster.kafka().copies(partition.id()) == 3);
        assertThat(IntStream.range(1, letters.size()).filter(look -> letters.get(look) < letters.get(look - 1)))
                .as("looks at which the record shrank")
                .hasSizeGreaterThan(10);
        assertThat(move.admin.values()).containsExactly("99:99");
    }
}
