package io.convoy.engine.kafka.partitions;

import io.convoy.engine.kafka.connection.BrokerCordon;
import io.convoy.engine.kafka.connection.LiveCluster;
import io.convoy.engine.kafka.model.BrokerId;
import io.convoy.engine.kafka.model.LiveBrokers;
import io.convoy.migration.execution.notes.NoteKey;
import io.convoy.migration.execution.notes.RunNotes;
import java.util.ArrayList;
import java.util.List;

/** The old brokers that were down while a rollback removed the cordons. Kafka changes a broker's settings only while it runs. */
public record LeftoverCordons(List<Integer> brokers) {

    static final NoteKey<LeftoverCordons> KEY = new NoteKey<>("kafka-cordons/leftover", LeftoverCordons.class);

    public static List<Integer> listBrokers(RunNotes notes) {
        return notes.find(KEY).map(LeftoverCordons::brokers).orElse(List.of());
    }

    /** Uncordons those that have returned. */
    public static void removeFrom(LiveCluster cluster, LiveBrokers liveBrokers, RunNotes notes) {
        List<Integer> pending = new ArrayList<>(listBrokers(notes));
        List<BrokerId> returned = pending.stream()
                .filter(liveBrokers.ids()::contains)
                .map(BrokerId::new)
                .toList();
        if (!returned.isEmpty()) {
            cluster.withAdmin(BrokerCordon::new).uncordonBrokers(returned);
            pending.removeAll(liveBrokers.ids());
            notes.put(KEY, new LeftoverCordons(pending));
        }
    }
}
