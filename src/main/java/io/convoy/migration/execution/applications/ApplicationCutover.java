package io.convoy.migration.execution.applications;

import io.convoy.common.base.Actor;
import io.convoy.common.base.Texts;
import io.convoy.inventory.applications.Application;
import io.convoy.migration.execution.applications.ApplicationAnswer.Kind;
import io.convoy.migration.execution.applications.ApplicationStatus.State;
import io.convoy.migration.execution.condition.RunCode;
import io.convoy.migration.execution.notes.StepObjection;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.plan.model.ClientGate;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A handler's dialogue with one application. In every poll, the handler asks, waits for or proves each application, and
 * then returns {@link #summarize}. All state is in the run's notes, and is stored with the poll's outcome. Webhooks,
 * notices and the board follow from that state.
 */
public final class ApplicationCutover {

    static final String WAIVER_TYPE = "application";

    private static final int MAX_LISTED = 10;

    /** A question that returns after this time is announced again. */
    private static final Duration LONG_SUSPENSION = Duration.ofMinutes(5);

    private final StepContext context;
    private final String application;

    private ApplicationCutover(StepContext context, String application) {
        this.context = context;
        this.application = application;
    }

    /** Continues the application's dialogue in the current step, or begins it. */
    public static ApplicationCutover of(StepContext context, String application) {
        Optional<ApplicationStatus> stored = ApplicationStatus.find(context.notes(), application);
        if (stored.filter(status -> status.isAt(context.step(), context.direction()))
                .isEmpty()) {
            context.notes().remove(Kind.GO_BACK.toNoteKey(application));
            new ApplicationStatus(
                            application,
                            context.step().value(),
                            context.direction(),
                            State.WAITING,
                            context.now(),
                            stored.map(ApplicationStatus::questionCount).orElse(0),
                            Optional.empty(),
                            "",
                            Optional.of("This step has no way back for a single application"))
                    .saveTo(context.notes());
        }
        return new ApplicationCutover(context, application);
    }

    /** Returns what an operator must waive so that a step continues without an unfinished application. */
    public static StepObjection objectToRemoval(String application) {
        return StepObjection.waivable(
                WAIVER_TYPE,
                application,
                "It was removed from the cluster's applications before it was done. Declare it again, or waive it");
    }

    public ApplicationStatus status() {
        return ApplicationStatus.find(context.notes(), application).orElseThrow();
    }

    /**
     * Asks a question, and returns its answer once there is one. A key other than that of the latest question opens a new
     * question, for which no earlier answer counts.
     */
    public Optional<String> ask(String key, ClientGate.Action action, String text) {
        return ask(key, action, text, true);
    }

    /** Like {@link #ask}, but calls no webhook, which would at once move an application that has just gone back. */
    public Optional<String> askOwner(String key, ClientGate.Action action, String text) {
        return ask(key, action, text, false);
    }

    private Optional<String> ask(String key, ClientGate.Action action, String text, boolean callsWebhook) {
        if (!isLatestQuestion(key)) {
            ApplicationQuestion opened = new ApplicationQuestion(
                    status().questionCount() + 1, key, action, text, context.now(), callsWebhook, Optional.empty());
            save(status().withQuestion(Optional.of(opened)).withDetail(""), State.ASKED);
            recordAudit("application.asked", Map.of("action", action.name(), "text", text));
        } else if (status().state() == State.WAITING && !hasAnswer(key)) {
            status().withDetail("").saveTo(context.notes());
            if (context.now().isAfter(status().since().plus(LONG_SUSPENSION))) {
                recordAudit("application.asked", Map.of("action", action.name(), "text", text));
            }
        }
        ApplicationStatus status = status();
        ApplicationQuestion question = status.question()
                .orElseThrow()
                .update(
                        text,
                        ApplicationAnswer.find(context.notes(), status, Kind.DONE)
                                .map(ApplicationAnswer::describe));
        State state = question.answer().isPresent() ? State.ANSWERED : State.ASKED;
        save(status.withQuestion(Optional.of(question)), status.state().isDone() ? status.state() : state);
        return question.answer();
    }

    public boolean isLatestQuestion(String key) {
        return status().question().filter(latest -> latest.key().equals(key)).isPresent();
    }

    public boolean hasAnswer(String key) {
        return isLatestQuestion(key)
                && ApplicationAnswer.find(context.notes(), status(), Kind.DONE).isPresent();
    }

    /** Takes the question off the board until it is asked again. An owner who has already acted on it can still answer. */
    public void suspendQuestion(String detail) {
        save(status().withDetail(detail), State.WAITING);
    }

    /** Lets the step end although the application is not done. A later step asks it again. */
    public void defer(String reason) {
        if (!status().detail().equals(reason)) {
            recordAudit("application.deferred", Map.of("evidence", reason));
        }
        save(status().withQuestion(Optional.empty()).withDetail(reason), State.WAITING);
    }

    /** Reports what the cluster shows instead of the result. An open question stays open, and a proof is withdrawn. */
    public void observe(String detail) {
        ApplicationStatus status = status();
        save(
                status.withDetail(detail),
                status.question()
                        .map(question -> question.answer().isPresent() ? State.ANSWERED : State.ASKED)
                        .orElse(State.WAITING));
    }

    /** Reports that Convoy or another application must act first. An unanswered question is withdrawn. */
    public void waitFor(String detail) {
        ApplicationStatus status = status();
        save(
                status.withQuestion(status.question()
                                .filter(question -> question.answer().isPresent()))
                        .withDetail(detail),
                State.WAITING);
    }

    public void markProven(String evidence) {
        finish(State.PROVEN, "application.proven", evidence);
    }

    /** Ends the part of an application that has nothing to do in this step, and withdraws any question. */
    void markUnaffected(String evidence) {
        status().withQuestion(Optional.empty()).saveTo(context.notes());
        markProven(evidence);
    }

    /** Ends the application's part without a proof. The reason says why there is none. */
    public void markAccepted(String reason) {
        finish(State.ACCEPTED, "application.accepted", reason);
    }

    private void finish(State state, String auditAction, String evidence) {
        if (status().state() != state) {
            recordAudit(auditAction, Map.of("evidence", evidence));
        }
        save(status().withDetail(evidence), state);
    }

    public void offerGoBack() {
        status().withGoBackRefusal(Optional.empty()).saveTo(context.notes());
    }

    /** Refuses further requests to go back. Take a pending request first, because its author was told that it counts. */
    public void refuseGoBack(String reason) {
        status().withGoBackRefusal(Optional.of(reason)).saveTo(context.notes());
    }

    /** Returns true once for each request to go back. The latest question, its answer and the proof then no longer count. */
    public boolean takeGoBackRequest() {
        Optional<ApplicationAnswer> request = ApplicationAnswer.find(context.notes(), status(), Kind.GO_BACK);
        request.ifPresent(found -> {
            context.notes().remove(Kind.GO_BACK.toNoteKey(application));
            save(
                    status().withQuestion(Optional.empty()).withDetail(found.by() + " has asked to go back"),
                    State.WAITING);
        });
        return request.isPresent();
    }

    /** Answers the open question, because Convoy sees the application working on the new side only. */
    public void answerByObservation() {
        answer("Seen on the new side", Actor.CONVOY.name());
    }

    /** Answers the open question within a poll, on behalf of a webhook or of the operator who has confirmed the step. */
    void answer(String comment, String by) {
        if (ApplicationAnswer.submit(context.notes(), application, Kind.DONE, comment, new Actor(by), context.now())) {
            recordAudit("application.answered", Map.of("answer", Kind.DONE.word(), "comment", comment, "by", by));
        }
    }

    /** Returns whether an application has answered its question in the current step, or its webhook may be acting on it. */
    public static boolean hasAnyActed(StepContext context) {
        return ApplicationStatus.listOfStep(context).stream()
                .filter(status -> status.question().isPresent())
                .anyMatch(status -> ApplicationAnswer.find(context.notes(), status, Kind.DONE)
                                .isPresent()
                        || WebhookProgress.find(context.notes(), status).isPresent());
    }

    /** Returns the step's outcome: done when all these applications are, and waiting for people while any has a question. */
    public static Outcome summarize(StepContext context, Collection<String> applications, Duration pollInterval) {
        List<ApplicationStatus> all =
                applications.stream().map(name -> of(context, name).status()).toList();
        List<ApplicationStatus> unfinished =
                all.stream().filter(status -> !status.state().isDone()).toList();
        if (unfinished.isEmpty()) {
            return new Outcome.Done(
                    all.stream().map(ApplicationCutover::describeEvidence).toList());
        }
        String summary = describeProgress(all, unfinished);
        return unfinished.stream().anyMatch(status -> status.state() == State.ASKED)
                ? Outcome.NeedsOperator.of(
                        RunCode.APPLICATIONS_AWAITED, summary, listTasks(unfinished, context), pollInterval)
                : Outcome.waiting(summary, pollInterval);
    }

    /** Counts the applications that are done, and says once for each cause which of the shown ones wait for it. */
    public static String describeProgress(List<ApplicationStatus> all, List<ApplicationStatus> shown) {
        Map<String, List<String>> namesByWait = shown.stream()
                .collect(Collectors.groupingBy(
                        ApplicationCutover::describeWait,
                        LinkedHashMap::new,
                        Collectors.mapping(ApplicationStatus::application, Collectors.toList())));
        return all.stream().filter(status -> status.state().isDone()).count() + " of " + all.size()
                + " applications are done"
                + namesByWait.entrySet().stream()
                        .limit(MAX_LISTED)
                        .map(wait -> "; " + Texts.abbreviateList(wait.getValue(), MAX_LISTED) + ": " + wait.getKey())
                        .collect(Collectors.joining());
    }

    public static List<String> listTasks(List<ApplicationStatus> statuses, StepContext context) {
        return statuses.stream()
                .filter(status -> status.state() == State.ASKED || status.state() == State.ANSWERED)
                .map(status -> describeTask(status, status.question().orElseThrow(), context))
                .toList();
    }

    public static String describeEvidence(ApplicationStatus status) {
        return status.application() + ": " + status.detail()
                + status.question()
                        .flatMap(ApplicationQuestion::answer)
                        .map(answer -> ". Answer: " + answer)
                        .orElse("");
    }

    private static String describeWait(ApplicationStatus status) {
        return status.findOpenQuestion()
                .map(question -> "asked to " + question.action().name().toLowerCase(Locale.ROOT))
                .orElse(status.detail());
    }

    /** The operator acts for the unclaimed clients, and so needs their whole question. */
    private static String describeTask(ApplicationStatus status, ApplicationQuestion question, StepContext context) {
        return status.application() + ": "
                + (question.answer().isPresent()
                        ? status.detail()
                        : (Application.isReserved(status.application()) ? question.text() : question.firstSentence())
                                + " (convoy answer "
                                + context.cluster().name() + " --application " + status.application() + " --question "
                                + question.number() + ")");
    }

    private void save(ApplicationStatus status, State state) {
        status.withState(state, context.now()).saveTo(context.notes());
    }

    private void recordAudit(String action, Map<String, ?> details) {
        context.notes().recordAudit(action, status().toAuditDetails(details));
    }
}
