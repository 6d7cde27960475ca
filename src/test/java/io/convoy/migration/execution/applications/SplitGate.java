package io.convoy.migration.execution.applications;

import io.convoy.common.base.Actor;
import io.convoy.common.base.ClusterName;
import io.convoy.inventory.applications.Application;
import io.convoy.inventory.applications.ApplicationsReader;
import io.convoy.migration.execution.checks.TestChecks;
import io.convoy.migration.execution.guard.ClientGateProof;
import io.convoy.migration.execution.notes.RunNotes;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Position;
import io.convoy.migration.execution.run.RunRig;
import io.convoy.migration.execution.run.RunState;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.CassandraStep;
import io.convoy.migration.plan.model.Step;
import io.convoy.migration.plan.model.StepDraft;
import io.convoy.migration.webhook.delivery.HookEvent;
import io.convoy.migration.webhook.delivery.WebhookAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Polls a client gate as the runner does, with the given applications. The test plays the owners and the webhooks. */
public final class SplitGate {

    final List<Application> applications;
    final List<Call> calls = new ArrayList<>();
    final List<ClientGateProof> proofs = new ArrayList<>();

    private final RunNotes notes;
    private final List<ApplicationProbe> probes;
    private final ApplicationWebhooks webhooks;

    record Call(String receiver, HookEvent request, CompletableFuture<WebhookAnswer> reply) {}

    /** Each application is given as the inside of a YAML flow mapping, without its clusters. */
    public SplitGate(ApplicationProbe probe, RunNotes notes, String... declarations) {
        this(List.of(probe), notes, declarations);
    }

    /** Serves a step whose handler asks the applications itself. */
    public SplitGate(RunNotes notes, String... declarations) {
        this(List.of(), notes, declarations);
    }

    private SplitGate(List<ApplicationProbe> probes, RunNotes notes, String... declarations) {
        this.notes = notes;
        applications = new ArrayList<>(ApplicationsReader.read("applications: "
                + Stream.of(declarations)
                        .map(fields -> "{clusters: '*', " + fields + "}")
                        .toList()));
        this.probes = probes;
        webhooks = new ApplicationWebhooks(cluster -> applications, (receiver, request) -> {
            Call call = new Call(receiver.toString(), request, new CompletableFuture<>());
            calls.add(call);
            return call.reply();
        });
    }

    /** Returns the position at a gate between two Cassandra datacenters. Its id tells whether clients move, stop or start. */
    public static Position positionAt(String id, Step gate, String source, String target) {
        Step comparison =
                new CassandraStep.VerifyDatacenter(target, source, List.of(), Optional.empty(), Optional.of(true));
        List<StepDraft> drafts = List.of(
                StepDraft.of("cutover", id, "Ask", gate, Duration.ofMinutes(1)).undoneBy(gate, "Asks again."),
                StepDraft.of("cutover", "verify", "Compare", comparison, Duration.ofMinutes(1))
                        .notUndone("It changes nothing."));
        return new Position(
                RunRig.plan(new ClusterName("orders"), StepDraft.assignIds(drafts)), 0, RunState.Direction.FORWARD);
    }

    public Outcome poll(Position position, StepContext context, Supplier<Outcome> handler) {
        return new ApplicationGates(cluster -> applications, probes, TestChecks.of(proofs), webhooks)
                .advance(position, context, handler);
    }

    public Outcome poll(Position position, StepContext context) {
        return poll(position, context, () -> Outcome.giveUp("The gate was not split"));
    }

    /** Agrees to the webhooks' open calls, after the receiver has acted on each. */
    public void agreeToCalls(Consumer<HookEvent> receiver) {
        calls.stream().filter(call -> !call.reply().isDone()).forEach(call -> {
            receiver.accept(call.request());
            call.reply().complete(new WebhookAnswer.Agreed(200));
        });
    }

    public void answer(String... names) {
        Stream.of(names).forEach(name -> submit(name, ApplicationAnswer.Kind.DONE));
    }

    public void goBack(String name) {
        submit(name, ApplicationAnswer.Kind.GO_BACK);
    }

    private void submit(String name, ApplicationAnswer.Kind kind) {
        ApplicationAnswer.submit(notes, name, kind, "", new Actor("ann"), Instant.EPOCH);
    }

    public ApplicationStatus statusOf(String name) {
        return ApplicationStatus.find(notes, name).orElseThrow();
    }

    public ApplicationStatus.State stateOf(String name) {
        return statusOf(name).state();
    }

    public String openQuestionOf(String name) {
        return statusOf(name).findOpenQuestion().map(ApplicationQuestion::text).orElse("");
    }
}
