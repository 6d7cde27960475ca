package io.convoy.engine.kafka.applications;

import static io.convoy.engine.kafka.applications.FakeClusterPair.NEW;
import static io.convoy.engine.kafka.applications.FakeClusterPair.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.inventory.model.KafkaService;
import io.convoy.migration.plan.model.PlannedService;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectApplicationTest {
    private static final String MAIL = "mail, groups: [mail]";
    private static final String SHOP = "shop, writes: [orders]";

    private final CutoverRig rig = new CutoverRig(Optional.of(""), "changes", "orders");
    private final FakeClusterPair clusters = rig.clusters;

    @BeforeEach
    void runASourceConnectorAndASink() {
        rig.connectClusters = Optional.of(
                List.of(new PlannedService(KafkaService.Kind.CONNECT, "workers", "data", true, Optional.empty())));
        clusters.createTopic("connect-offsets", "compact");
        clusters.oldServices.memberHosts = List.of("worker-1");
        clusters.read(OLD, "mail", "changes");
        clusters.read(OLD, "connect-archive", "orders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cdc, groups: [workers], writes: [changes] | cdc
            sink, groups: [connect-archive]           | unclaimed-producers
            """)
    void connectMovesAfterItsReadersAndBeforeTheWritersOfItsSinks(String declaration, String connect) {
        rig.declare(MAIL, SHOP, declaration);
        assertThat(rig.questions()).doesNotContain(connect + " STOP", "shop STOP");
        rig.move("mail", "changes", OLD, NEW);

        rig.answer(connect, "STOP");
        clusters.leave(OLD, "connect-archive");
        assertThat(rig.objections()).containsExactly("group:workers");
        clusters.write(OLD, "connect-offsets", 1);
        clusters.oldServices.memberHosts = List.of();
        assertThat(rig.firstObjections()).containsExactly("order:connect-offsets");

        clusters.copyAll();
        rig.answer(connect, "START");
        clusters.read(NEW, "connect-archive", "orders");
        assertThat(clusters.offsetMoves).contains("connect-archive to new");
        assertThat(rig.objections()).containsExactly("group:workers");
        assertThat(rig.questions()).doesNotContain("shop STOP");

        clusters.newServices.memberHosts = List.of("worker-1");
        assertThat(rig.questions()).contains("shop STOP");
    }

    @Test
    void connectGoesBackWithItsSinks() {
        rig.declare(MAIL, SHOP, "cdc, groups: [workers]");
        rig.answer("cdc", "STOP");
        clusters.leave(OLD, "connect-archive");
        clusters.oldServices.memberHosts = List.of();
        assertThat(rig.questions()).contains("cdc START");

        rig.goBack("cdc");
        rig.answer("cdc", "STOP");
        rig.answer("cdc", "START");

        assertThat(clusters.offsetMoves).containsExactly("connect-archive to new", "connect-archive to old");
    }
}
