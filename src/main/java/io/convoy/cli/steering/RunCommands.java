package io.convoy.cli.steering;

import com.fasterxml.jackson.databind.JsonNode;
import io.convoy.api.runs.RunDetail;
import io.convoy.api.runs.StepView;
import io.convoy.cli.client.ConvoyClient;
import io.convoy.cli.client.UrlText;
import io.convoy.cli.output.RunView;
import io.convoy.cli.output.Session;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that pause, resume and roll back a run, and answer its gates. Each method is a top-level command. */
@Command(name = "run")
final class RunCommands {

    private static final String NO_RETURN = "point-of-no-return";

    /** The kinds of step that wait for an operator's answer. */
    private static final Set<String> ASKING = Set.of("gate", NO_RETURN, "await-writes", "leave-clients");

    @Command(
            name = "pause",
            description = "Stop a cluster's run at its next safe point.",
            mixinStandardHelpOptions = true)
    static int pause(@Mixin MeantRun run, @Mixin Session session) {
        return run.ask(session, "pause", "stops at its next safe point", "PAUSED");
    }

    @Command(name = "resume", description = "Continue a paused run.", mixinStandardHelpOptions = true)
    static int resume(@Mixin MeantRun run, @Mixin Session session) {
        return run.ask(session, "resume", "goes on", "SUCCEEDED");
    }

    @Command(
            name = "rollback",
            description = "Undo every step of a cluster's run, the last one first.",
            mixinStandardHelpOptions = true)
    static int rollback(@Mixin MeantRun run, @Mixin Session session) {
        return run.ask(session, "rollback", "begins to roll back", "ROLLED_BACK");
    }

    @Command(
            name = "answer",
            description = {
                "Answer yes to a step that waits for an operator.",
                "If no rollback is possible afterwards, you must name the step."
            },
            mixinStandardHelpOptions = true)
    static int answer(
            @Mixin MeantRun run,
            @Parameters(
                            index = "1",
                            paramLabel = "STEP",
                            arity = "0..1",
                            defaultValue = "",
                            description = "The step's id (default: the step that waits for an answer now).")
                    String step,
            @Option(names = "--comment", description = "A comment to store with the answer.", defaultValue = "")
                    String comment,
            @Mixin Session session) {
        ConvoyClient convoy = session.convoy();
        RunDetail found = run.find(convoy);
        String answered = step.isEmpty() ? asking(found) : step;
        String path = "/runs/" + found.summary().id() + "/steps/" + UrlText.of(answered) + "/confirmation";
        JsonNode answer = convoy.post(path, Map.of("comment", comment));
        return run.told(session, answer, "has its answer to " + answered, "SUCCEEDED");
    }

    private static String asking(RunDetail run) {
        StepView step = RunView.findCurrentStep(run)
                .filter(current ->
                        ASKING.contains(RunView.findActiveKind(current)) || RunView.awaitsConfirmation(current))
                .orElseThrow(() -> new IllegalStateException(
                        RunView.describeState(run.summary()) + ": no step waits for an answer now. " + later(run)));
        if (step.kind().equals(NO_RETURN)) {
            throw new IllegalStateException(
                    "No rollback is possible after this step. To say yes, name it: ./convoy answer "
                            + run.summary().cluster() + " " + step.id());
        }
        return step.id();
    }

    /** Returns a message that lists the pending gates, which can be answered in advance. */
    private static String later(RunDetail run) {
        String steps = run.steps().stream()
                .filter(step -> ASKING.contains(step.kind()) && step.status().equals("PENDING"))
                .map(StepView::id)
                .collect(Collectors.joining(", "));
        return steps.isEmpty()
                ? "No later step will wait for one."
                : "These steps will wait for one; you can answer" + " them now by name: " + steps;
    }
}
