package io.convoy.migration.execution.notes;

import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.MonitorCode;
import java.util.List;

/** The lost nodes that the network check still finds among a cluster's servers. It reports no fault for them. */
public record LostServers(List<String> names) {

    public static final NoteKey<LostServers> KEY = new NoteKey<>("network/lost-servers", LostServers.class);

    public LostServers {
        names = List.copyOf(names);
    }

    public List<Condition> toConditions() {
        return names.stream()
                .map(name -> MonitorCode.NODE_LOST.toCondition(
                        "node:" + name,
                        "The lost node " + name + " has not left the cluster yet, so data may have fewer replicas"))
                .toList();
    }
}
