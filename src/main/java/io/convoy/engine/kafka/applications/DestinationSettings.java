package io.convoy.engine.kafka.applications;

import io.convoy.engine.kafka.connection.KafkaConnection;
import io.convoy.engine.kafka.model.MigrationNodes;
import io.convoy.inventory.model.Cluster;
import java.util.ArrayList;
import java.util.List;

/** Words how clients connect to the destination. The listener is the one that the inventory names; a client may use another. */
record DestinationSettings(String datacenter, KafkaConnection connection) {
    static DestinationSettings of(Cluster cluster) {
        MigrationNodes nodes = MigrationNodes.of(cluster);
        String datacenter = nodes.destination().name();
        return new DestinationSettings(datacenter, KafkaConnection.forSide(nodes, datacenter));
    }

    /** In a drain-out, the reset covers a topic that appears while its group runs, because Kafka then refuses start offsets. */
    String formatProperties(boolean isMirrored, boolean isReader, StandaloneGroups standaloneGroups) {
        List<String> settings = new ArrayList<>(List.of(
                "bootstrap.servers=" + connection.bootstrap(),
                "security.protocol=" + connection.security().protocol()));
        connection.security().mechanism().ifPresent(mechanism -> settings.add("sasl.mechanism=" + mechanism));
        if (isReader && isMirrored) {
            settings.add("isolation.level=read_committed");
        }
        if (isReader && (!isMirrored || standaloneGroups.describeTask().isPresent())) {
            settings.add("auto.offset.reset=earliest");
        }
        return String.join(" ", settings);
    }

    String describeTest() {
        return "Before you change anything, run this on its host with its new login, and check that no broker shows an error:"
                + " kafka-broker-api-versions.sh --bootstrap-server " + connection.bootstrap()
                + " --command-config client.properties";
    }
}
