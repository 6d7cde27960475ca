package io.convoy.cli.control;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.inventory.ApplicationsCommand;
import io.convoy.cli.output.CommandSession;
import io.convoy.cli.output.Launcher;
import io.convoy.cli.output.RunView;
import io.convoy.migration.execution.applications.ApplicationRow;
import io.convoy.web.api.applications.AnswerRequest;
import io.convoy.web.api.runs.RunDetail;
import io.convoy.web.api.runs.StepView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands that pause, resume and roll back a run, and confirm the steps that wait for an operator's answer. Each
 * method is a top-level command.
 */
final class RunControlCommands {

    private static final String POINT_OF_NO_RETURN = "point-of-no-return";

    /**
     * The kinds of step that wait for an operator's answer: a plain confirmation ({@code gate}), the step after which
     * no rollback is possible, and the steps that wait for clients to write to the new cluster or to leave the old
     * brokers.
     */
    private static final Set<String> ANSWERABLE_KINDS =
            Set.of("gate", POINT_OF_NO_RETURN, "await-writes", "leave-clients");

    @Command(
            name = "pause",
            description = "Stop a cluster's run at its next safe point.",
            mixinStandardHelpOptions = true)
    static int pause(@Mixin RunSelectionOptions selection, @Mixin CommandSession session) {
        return selection.requestAction(session, "pause", "stops at its next safe point", "PAUSED");
    }

    @Command(name = "resume", description = "Continue a paused run.", mixinStandardHelpOptions = true)
    static int resume(@Mixin RunSelectionOptions selection, @Mixin CommandSession session) {
        return selection.requestAction(session, "resume", "goes on", "SUCCEEDED");
    }

    @Command(
            name = "rollback",
            description = "Undo every step of a cluster's run, the last one first.",
            mixinStandardHelpOptions = true)
    static int rollback(@Mixin RunSelectionOptions selection, @Mixin CommandSession session) {
        return selection.requestAction(session, "rollback", "begins to roll back", "ROLLED_BACK");
    }

    @Command(
            name = "answer",
            description = {
                "Answer yes to a step that waits for an operator.",
                "If no rollback is possible afterwards, you must name the step."
            },
            mixinStandardHelpOptions = true)
    static int answer(
            @Mixin RunSelectionOptions selection,
            @Parameters(
                            index = "1",
                            paramLabel = "STEP",
                            arity = "0..1",
                            defaultValue = "",
                            description = "The step's id (default: the step that waits for an answer now).")
                    String step,
            @Option(names = "--comment", description = "A comment to store with the answer.", defaultValue = "")
                    String comment,
            @Option(names = "--application", paramLabel = "NAME", description = "Answer only for this application.")
                    Optional<String> application,
            @Option(names = "--go-back", description = "Send the application back to the old side.") boolean goBack,
            @Option(
                            names = "--question",
                            paramLabel = "NUMBER",
                            description = "Refuse the application's answer if a later question has been asked.")
                    Optional<Integer> question,
            @Mixin CommandSession session) {
        if (application.isPresent()) {
            return answerForApplication(
                    selection,
                    step,
                    application.get(),
                    new AnswerRequest(goBack ? "go-back" : "done", question.orElse(null), comment),
                    session);
        }
        if (goBack || question.isPresent()) {
            throw session.usageError(
                    "--go-back and --question need --application. To take a whole run back: convoy rollback");
        }
        ConvoyClient client = session.client();
        RunDetail currentRun = selection.findRun(client);
        String stepId = step.isEmpty() ? findStepAwaitingAnswer(currentRun) : step;
        String path = "/runs/" + currentRun.summary().id() + "/steps/" + UrlText.encode(stepId) + "/confirmation";
        JsonNode response = client.post(path, Map.of("comment", comment));
        return selection.reportOrFollow(session, response, "has its answer to " + stepId, "SUCCEEDED");
    }

    /** Finds the run on the board, because the owner of an application may not read runs. */
    private static int answerForApplication(
            RunSelectionOptions selection,
            String step,
            String application,
            AnswerRequest answer,
            CommandSession session) {
        ConvoyClient client = session.client();
        ApplicationRow row = client.getItems("/applications/cutovers", ApplicationRow.class).stream()
                .filter(found -> found.application().equals(application)
                        && (step.isEmpty() || found.step().equals(step)))
                .filter(found ->
                        found.cluster().equals(selection.run) || found.run().equals(selection.run))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(selection.run + " has no such question for an application "
                        + application + " of yours; convoy applications --board lists the questions"));
        JsonNode response =
                client.post("/runs/" + row.run() + "/applications/" + UrlText.encode(application) + "/answers", answer);
        if (selection.wait) {
            return selection.followRun(session, selection.findRun(client).summary(), "SUCCEEDED");
        }
        session.printResult(
                response,
                ApplicationsCommand.BOARD_COLUMNS,
                List.of(row.cluster() + " has the answer of " + application + "; " + Launcher.name()
                        + " applications --board shows what follows"));
        return 0;
    }

    private static String findStepAwaitingAnswer(RunDetail run) {
        StepView step = RunView.findCurrentStep(run)
                .filter(current -> ANSWERABLE_KINDS.contains(RunView.findActiveKind(current))
                        || RunView.awaitsConfirmation(current))
                .orElseThrow(() -> new IllegalStateException(RunView.describeState(run.summary())
                        + ": no step waits for an answer now. " + describeUpcomingGates(run)));
        if (step.kind().equals(POINT_OF_NO_RETURN)) {
            throw new IllegalStateException(
                    "No rollback is possible after this step. To say yes, name it: convoy answer "
                            + run.summary().cluster() + " " + step.id());
        }
        if (step.answerAs().isPresent()) {
            throw new IllegalStateException(
                    "An earlier gate has passed without an answer, and the run now asks another question. Read it with convoy explain. To say yes, name it: convoy answer "
                            + run.summary().cluster() + " " + step.answerAs().get());
        }
        return step.id();
    }

    /**
     * Returns a message that lists the later steps that will wait for an operator's answer. They can be answered in
     * advance.
     */
    private static String describeUpcomingGates(RunDetail run) {
        String steps = run.steps().stream()
                .filter(step ->
                        ANSWERABLE_KINDS.contains(step.kind()) && step.status().equals("PENDING"))
                .map(StepView::id)
                .collect(Collectors.joining(", "));
        return steps.isEmpty()
                ? "No later step will wait for one."
                : "These steps will wait for one; you can answer" + " them now by name: " + steps;
    }

    @Command(
            name = "acknowledge",
            description = "Tell others that you are attending to a run.",
            mixinStandardHelpOptions = true)
    static int acknowledge(
            @Parameters(paramLabel = "RUN", description = "The name of its cluster, or the run's id.") String run,
            @Option(names = "--reason", description = "What you are doing.", defaultValue = "") String reason,
            @Mixin CommandSession session) {
        ConvoyClient client = session.client();
        client.post("/runs/" + RunView.find(client, run).summary().id() + "/acknowledgement", Map.of("reason", reason));
        session.printActionResult(run, "acknowledged", "Acknowledged: " + run);
        return 0;
    }
}
