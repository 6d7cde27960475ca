package io.convoy.engine.kafka.applications;

import io.convoy.common.base.Texts;
import io.convoy.engine.kafka.twoclusters.IncompleteCopies;
import io.convoy.migration.execution.applications.ApplicationCutover;
import io.convoy.migration.execution.applications.ApplicationStatus;
import io.convoy.migration.execution.condition.Condition;
import io.convoy.migration.execution.condition.KafkaCode;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.guard.StepObjections;
import io.convoy.migration.execution.notes.GateBriefing;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.OperatorRequest;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.Progress;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.TwoClusterStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells the operator how a cutover by application stands. The board has every application; this names only those that matter now. */
record CutoverSummary(CutoverPoll poll, List<ApplicationMover> movers) {

    private static final String READERS_TITLE = "Move the consumers";
    private static final String READERS_QUESTION = "May the applications that write move now?";
    private static final int MAX_LISTED = 10;

    List<ApplicationStatus> listStatuses() {
        return poll.graph().applications().stream()
                .map(application -> ApplicationCutover.of(poll.context(), application.name())
                        .status())
                .toList();
    }

    /** Returns the step's result, whose exceptions the point of no return repeats. */
    Outcome complete() {
        List<ApplicationStatus> statuses = listStatuses();
        List<String> exceptions = poll.step().scope() == TwoClusterStep.MoveApplications.Scope.BACK
                ? List.of()
                : Stream.of(
                                name(
                                        "Moved without proof: ",
                                        statuses.stream()
                                                .filter(status -> status.state() == ApplicationStatus.State.ACCEPTED)
                                                .map(ApplicationStatus::application)),
                                name(
                                        "Went back, and must still move: ",
                                        poll.graph().applications().stream()
                                                .map(poll::moveOf)
                                                .filter(ApplicationMove::hasGoneBack)
                                                .map(ApplicationMove::name)),
                                SharedTopics.load(poll.context().notes()).describeFalls(poll))
                        .flatMap(lines -> lines)
                        .toList();
        new GateBriefing(exceptions).saveTo(poll.context().notes(), "point-of-no-return", "applications");
        return new Outcome.Done(
                Stream.concat(exceptions.stream(), statuses.stream().map(ApplicationCutover::describeEvidence))
                        .toList());
    }

    private static Stream<String> name(String heading, Stream<String> applications) {
        return applications.reduce((names, next) -> names + ", " + next).map(heading::concat).stream();
    }

    /** Returns the outcome of a step that goes on. Trouble comes first, and displaces the owners' open questions. */
    Outcome describeWait(Optional<Outcome> incompleteCopies, boolean needsConfirmation, Duration interval) {
        StepContext context = poll.context();
        List<ApplicationTrouble> troubles =
                movers.stream().flatMap(mover -> mover.findTrouble().stream()).toList();
        List<ApplicationStatus> active =
                movers.stream().flatMap(mover -> mover.findActivity().stream()).toList();
        List<ApplicationStatus> asked = active.stream()
                .filter(status -> status.findOpenQuestion().isPresent())
                .toList();
        Progress progress = describeProgress(troubles, active, incompleteCopies);

        List<Condition> conditions = new ArrayList<>();
        Set<StepObjection> objections = new LinkedHashSet<>();
        poll.findGateClosure().filter(gate -> !gate.objections().isEmpty()).ifPresent(gate -> {
            conditions.addAll(gate.conditions());
            objections.addAll(gate.objections());
        });
        Stream.concat(
                        incompleteCopies.stream(),
                        StepObjections.raise(
                                KafkaCode.APPLICATION_HELD_UP,
                                context,
                                progress.detail(),
                                poll.listRemovalObjections(),
                                interval)
                                .stream())
                .forEach(raised -> {
                    conditions.addAll(raised.conditions());
                    objections.addAll(StepObjections.listIn(raised));
                });
        troubles.forEach(trouble -> conditions.add(trouble.toCondition()));
        List<String> instructions = new ArrayList<>(
                troubles.isEmpty()
                        ? ApplicationCutover.listTasks(asked, context)
                        : troubles.stream()
                                .map(trouble -> trouble.toInstruction(context))
                                .toList());
        instructions.addAll(StepObjections.listInstructions(
                context,
                List.copyOf(objections),
                conditions.stream().map(Condition::remedy).distinct().toList()));
        troubles.forEach(trouble -> objections.addAll(trouble.objections()));
        incompleteCopies
                .filter(Outcome.Waiting.class::isInstance)
                .ifPresent(repetition -> objections.add(IncompleteCopies.REPETITION));

        if (!asked.isEmpty()) {
            conditions.add(RunCode.APPLICATIONS_AWAITED.toCondition(
                    ApplicationCutover.describeProgress(listStatuses(), asked)));
        }
        if (needsConfirmation) {
            conditions.add(RunCode.ANSWER_AWAITED.toCondition(READERS_QUESTION).withTitle(READERS_TITLE));
            instructions.add("This step's own question is: " + READERS_QUESTION
                    + " Consumers that have not moved are asked again after the point of no return.");
        }
        return conditions.isEmpty()
                ? new Outcome.Waiting(progress, interval)
                : new Outcome.NeedsOperator(
                        conditions,
                        progress,
                        toRequest(conditions.get(0).title(), instructions, List.copyOf(objections), needsConfirmation),
                        interval);
    }

    private static OperatorRequest toRequest(
            String title, List<String> instructions, List<StepObjection> objections, boolean needsConfirmation) {
        OperatorRequest request = objections.isEmpty()
                ? OperatorRequest.ofAction(title, instructions)
                : OperatorRequest.ofCorrection(title, instructions, objections);
        return needsConfirmation
                ? OperatorRequest.ofConfirmation(READERS_TITLE, READERS_QUESTION, List.of())
                        .withObjectionsOf(request)
                : request;
    }

    private Progress describeProgress(
            List<ApplicationTrouble> troubles, List<ApplicationStatus> active, Optional<Outcome> incompleteCopies) {
        Progress progress = Progress.unmeasured(
                ApplicationCutover.describeProgress(listStatuses(), troubles.isEmpty() ? active : List.of()));
        if (!troubles.isEmpty()) {
            progress = progress.appendDetail("in trouble: "
                    + Texts.abbreviateList(
                            troubles.stream()
                                    .map(trouble -> trouble.status().application())
                                    .toList(),
                            MAX_LISTED));
        }
        progress = incompleteCopies
                .map(raised -> raised.conditions().get(0).text())
                .map(progress::appendDetail)
                .orElse(progress);
        return poll.context()
                .windDown()
                .findReasonForOwners()
                .map(progress::prependDetail)
                .orElse(progress);
    }
}
