package io.convoy.program.aftercare;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.common.base.Digest;
import io.convoy.common.base.RunId;
import io.convoy.inventory.model.CassandraCluster;
import io.convoy.inventory.model.Cluster;
import io.convoy.inventory.model.ClusterProfile;
import io.convoy.inventory.model.Datacenter;
import io.convoy.inventory.model.Environment;
import io.convoy.inventory.model.NamedNodes;
import io.convoy.inventory.model.Node;
import io.convoy.inventory.model.Owner;
import io.convoy.inventory.model.Ownership;
import io.convoy.migration.aftercare.CheckResult;
import io.convoy.migration.aftercare.ItemContext;
import io.convoy.migration.aftercare.MovedCluster;
import io.convoy.migration.execution.run.Run;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.plan.model.ChangePlan;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The context of an item without a database. Its memory passes through JSON, as the stored one does. */
public final class InMemoryItemContext implements ItemContext {

    static final ObjectMapper JSON = JsonMapper.builder().findAndAddModules().build();

    private final MovedCluster cluster;
    private final List<CheckResult.Running> reports = new ArrayList<>();
    private Optional<String> memory = Optional.empty();
    private Optional<String> withholdReason = Optional.empty();
    private Runnable reportListener = () -> {};

    private LocalDate due = LocalDate.EPOCH;
    private String id = "item";
    private Set<String> unsettled = Set.of();

    public InMemoryItemContext(Cluster after) {
        this(RunId.random(), after, after, List.of());
    }

    /** Creates the context of a run with these steps that has just ended. */
    public InMemoryItemContext(RunId id, Cluster before, Cluster after, List<Step> steps) {
        Run run = new Run(
                id,
                after.name(),
                "wave",
                1,
                Digest.of("plan"),
                new RunState.Succeeded(),
                0,
                now(),
                now(),
                Actor.CONVOY);
        ChangePlan plan = new ChangePlan(
                "fleet",
                after.name(),
                "cassandra-add-datacenter",
                "",
                List.of(),
                List.of(),
                StepDraft.assignIds(steps.stream()
                        .map(step -> StepDraft.of("retirement", step.tag(), "", step, Duration.ZERO))
                        .toList()));
        this.cluster = new MovedCluster(run, plan, before, after);
    }

    public void setDue(LocalDate date) {
        due = date;
    }

    @Override
    public LocalDate due() {
        return due;
    }

    public void withhold(@Nullable String reason) {
        withholdReason = Optional.ofNullable(reason);
    }

    /** Sets what happens whenever the check reports progress. */
    public void onReport(Runnable listener) {
        reportListener = listener;
    }

    public List<CheckResult.Running> reports() {
        return reports;
    }

    @Override
    public String itemId() {
        return id;
    }

    /** Chooses the item to poll, and the others that are still open. */
    public InMemoryItemContext select(String itemId, String... others) {
        id = itemId;
        unsettled = Set.of(others);
        return this;
    }

    @Override
    public boolean isUnsettled(String itemId) {
        return unsettled.contains(itemId);
    }

    @Override
    public MovedCluster cluster() {
        return cluster;
    }

    @Override
    public Instant now() {
        return Clock.systemUTC().instant();
    }

    @Override
    public Optional<String> findWithholdReason() {
        return withholdReason;
    }

    @Override
    public <M> Optional<M> loadMemory(Class<M> type) {
        try {
            return memory.isEmpty() ? Optional.empty() : Optional.of(JSON.readValue(memory.get(), type));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void saveMemory(@Nullable Object value) {
        memory = Optional.ofNullable(value)
                .map(present -> JSON.valueToTree(present).toString());
    }

    @Override
    public void reportProgress(CheckResult.Running progress) {
        reports.add(progress);
        reportListener.run();
    }

    public static Cluster createCluster(Map<String, String> labels) {
        return new CassandraCluster(
                new ClusterProfile(
                        new ClusterName("orders"),
                        "5.0.9",
                        new Ownership(Environment.PRODUCTION, "gold", Owner.UNKNOWN, labels),
                        Optional.empty()),
                List.of(new Datacenter(
                        "new",
                        "gcp",
                        "europe-west3",
                        new NamedNodes(List.of(new Node("n1", Optional.of("127.0.0.7"), "r1", Optional.empty()))))),
                Optional.empty(),
                Optional.empty());
    }
}
