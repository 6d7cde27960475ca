package io.convoy.engine.kafka.services;

import io.convoy.common.base.ByteSize;
import io.convoy.common.base.RunId;
import io.convoy.common.base.StepId;
import io.convoy.engine.kafka.guards.PlanPosition;
import io.convoy.engine.kafka.planning.MirrorMakerPlanBuilder;
import io.convoy.inventory.importer.binding.InventoryReader;
import io.convoy.inventory.importer.syntax.ImportFormat;
import io.convoy.inventory.model.Cluster;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.RunState.Direction;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.execution.store.JsonNotes;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.PlannedService;
import io.convoy.migration.plan.model.TwoClusterStep.StartService;
import io.convoy.migration.plan.model.TwoClusterStep.StopService;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.exceptions.Mark;

/** Polls the real handlers of the service steps against two imitated Kafka clusters, {@code old} and {@code new}. */
public final class ServiceWorld {

    final ImitatedKafka source = new ImitatedKafka("old-id");
    final ImitatedKafka destination = new ImitatedKafka("new-id");
    final RunNotes notes = JsonNotes.empty();
    Optional<String> mirrorBacklog = Optional.empty();
    Optional<String> confirmation = Optional.empty();
    Instant now = Instant.EPOCH;

    private final Cluster cluster;
    private final ServiceCluster.Factory clusters =
            (any, datacenter) -> datacenter.equals("old") ? source : destination;
    private final StepMemory<MirrorCatchUp.Mark> mark = new StepMemory<>(Optional.empty());
    private final StepMemory<SchemaScan> scan = new StepMemory<>(Optional.empty());

    /** Creates the world of a cluster whose {@code target.services} has the given entries. */
    ServiceWorld(String services) {
        this.cluster = parseCluster(services);
    }

    static Cluster parseCluster(String services) {
        String inventory = """
                apiVersion: convoy/v1
                kind: Inventory
                fleet: services
                defaults: {environment: development, provider: lab, region: loopback}
                clusters:
                  - name: clicks
                    kind: kafka
                    version: 3.9.2
                    owner: {team: streaming}
                    datacenters: [{name: old, nodes: [{name: old-1, address: 127.21.1.1, rack: a}]}]
                    access: {contactPoints: ["127.21.1.1:9092"]}
                    target:
                      datacenters: [{name: new, replaces: old, nodes: [{name: new-1, address: 127.21.2.1, rack: a}]}]
                      services: [%s]
                """.formatted(services);
        return new InventoryReader(ByteSize.parse("1MiB"))
                .readFleet(inventory.getBytes(StandardCharsets.UTF_8), ImportFormat.YAML, "services")
                .clusters()
                .get(0);
    }

    Outcome stop(PlannedService service) {
        MirrorCatchUp mirror = new MirrorCatchUp() {
            @Override
            public Mark markEnds(Cluster any, String datacenter) {
                return new Mark(Map.of());
            }

            @Override
            public Optional<String> describeBacklog(Mark ends, String from, String to, StepContext context) {
                return mirrorBacklog;
            }
        };
        return new StopServiceHandler(clusters, mirror)
                .advance(new StopService(service, "old", Optional.of("new")), context(), mark);
    }

    Outcome start(PlannedService service, Optional<String> prefix) {
        return new StartServiceHandler(clusters).advance(new StartService(service, "new", prefix), context(), scan);
    }

    Outcome start(PlannedService service) {
        return start(service, Optional.of(""));
    }

    Optional<Outcome> checkTrialAt(String step) {
        ChangePlan plan = MirrorMakerPlanBuilder.build("fleet", ServicePlanTest.withConnectAndRegistry());
        PlanPosition at = PlanPosition.at(plan, step, Direction.FORWARD, cluster, notes, now);
        return TestChecks.check(new RegistryTrialCheck(clusters), at.position(), at.context());
    }

    private StepContext context() {
        return new StepContext(
                new RunId(new UUID(1, 1)),
                new StepId("100-service"),
                Direction.FORWARD,
                cluster,
                1,
                now,
                now,
                confirmation,
                notes);
    }

    /** A Kafka cluster with one service group and one schemas topic. */
    public static final class ImitatedKafka implements ServiceCluster {

        public List<String> memberHosts = List.of();

        private final String id;
        private final Map<String, SchemaCatalog.Schema> schemas = new TreeMap<>();

        public ImitatedKafka(String id) {
            this.id = id;
        }

        /** Applies a record in the format of Confluent's registry. */
        void writeRecord(String key, @Nullable String value) {
            SchemaCatalog.applyRecord(
                    key.getBytes(StandardCharsets.UTF_8),
                    value == null ? null : value.getBytes(StandardCharsets.UTF_8),
                    schemas);
        }

        @Override
        public String readClusterId() {
            return id;
        }

        @Override
        public List<String> listMemberHosts(String group) {
            return memberHosts;
        }

        @Override
        public SchemaCatalog readSchemas(String topic) {
            return new SchemaCatalog(schemas);
        }
    }
}
