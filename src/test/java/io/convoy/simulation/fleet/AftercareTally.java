package io.convoy.simulation.fleet;

import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.KafkaCluster;
import io.convoy.migration.aftercare.AftercareCheck;
import io.convoy.migration.aftercare.ItemDefinition;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.store.RunPlanSource;
import io.convoy.migration.webhook.delivery.ServiceClient;
import io.convoy.program.aftercare.ExportCoverage;
import io.convoy.simulation.Beans;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Counts the aftercare items that the production checks define for moved clusters. They are not executed. Once a week, the team starts
 * or confirms each kind of item that needs it, with one command for all clusters.
 */
final class AftercareTally {

    private static final int DAYS_PER_ROUND = 7;

    /** The items that a person must start or confirm, by id. */
    final Map<String, Integer> attended = new TreeMap<>();

    /** The items that Convoy does or observes, by id. */
    final Map<String, Integer> automatic = new TreeMap<>();

    private final Config noPrograms = new SmallRyeConfigBuilder().build();
    private final ServiceClient noServices = ServiceClient.restrictedTo(List.of());
    private final Set<List<Object>> commands = new HashSet<>();
    private final List<Class<?>> generalChecks = Stream.of(
                    "io.convoy.program.aftercare", "io.convoy.program.monitoring")
            .flatMap(name -> Beans.scanPackage(name).stream())
            .filter(AftercareCheck.class::isAssignableFrom)
            .toList();

    void add(FleetMove move) {
        Beans beans = move.planned.world().beans();
        beans.put(Config.class, noPrograms);
        beans.put(ServiceClient.class, noServices);
        beans.put(ExportCoverage.class, cluster -> false);
        Run run = move.convoy.run();
        MovedCluster cluster = new MovedCluster(
                run,
                beans.get(RunPlanSource.class).requirePlan(run),
                move.convoy.entry(),
                toMovedEntry(move.convoy.entry()));
        long round = Duration.between(FleetSimulation.START, run.changedAt()).toDays() / DAYS_PER_ROUND;
        Stream.concat(generalChecks.stream(), beans.listTypes(AftercareCheck.class))
                .flatMap(type -> ((AftercareCheck) beans.get(type)).defineItems(cluster).stream())
                .forEach(item -> {
                    if (item.start() == ItemDefinition.Start.AUTOMATIC) {
                        automatic.merge(item.id(), 1, Integer::sum);
                    } else {
                        attended.merge(item.id(), 1, Integer::sum);
                        commands.add(List.of(item.id(), round));
                    }
                });
    }

    private static Cluster toMovedEntry(Cluster entry) {
        return entry.<Cluster>match(
                cassandra ->
                        new CassandraCluster(entry.profile(), entry.newDatacenters(), entry.access(), Optional.empty()),
                kafka -> new KafkaCluster(
                        entry.profile(), entry.newDatacenters(), entry.access(), Optional.empty(), kafka.metadata()));
    }

    int countCommands() {
        return commands.size();
    }

    int countAttendedItems() {
        return attended.values().stream().mapToInt(Integer::intValue).sum();
    }
}
