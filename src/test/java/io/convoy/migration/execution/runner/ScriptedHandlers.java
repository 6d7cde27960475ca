package io.convoy.migration.execution.runner;

import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.GeneralStep.Gate;
import io.convoy.migration.plan.model.Step;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Step handlers whose outcomes a test scripts. A step without a script is done at once. */
public final class ScriptedHandlers {

    private final Map<String, Deque<Outcome>> scripts = new HashMap<>();
    private final Map<String, RuntimeException> failures = new HashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final List<StepContext> contexts = new ArrayList<>();
    private final Map<String, String> pendingMemories = new HashMap<>();
    private Optional<Note> lastMemory = Optional.empty();

    /** What every handler reports when it winds down. */
    boolean hasWorkInFlight;

    /** The step memory of a scripted handler. */
    record Note(String text) {}

    /** Sets the outcomes that the handler returns, in order, for the gate with this question. */
    public void scriptOutcomes(String question, Outcome... outcomes) {
        scripts.put(question, new ArrayDeque<>(List.of(outcomes)));
    }

    /** Makes the handler throw once for the gate with this question. */
    void throwOnNextCall(String question, RuntimeException failure) {
        failures.put(question, failure);
    }

    /** Makes the handler store the text in the step memory at its next call for this gate, whatever the outcome is. */
    void rememberOnNextCall(String question, String text) {
        pendingMemories.put(question, text);
    }

    /** Returns the step memory that the most recently called handler received. */
    Optional<Note> lastMemory() {
        return lastMemory;
    }

    /** Returns the questions of the gates whose handlers were called, in call order. */
    public List<String> calls() {
        return calls;
    }

    StepContext lastContext() {
        return contexts.get(contexts.size() - 1);
    }

    public StepHandlerRegistry registry() {
        List<StepHandler<?, ?>> handlers = new ArrayList<>();
        listStepTypes(Step.class).forEach(type -> handlers.add(new ScriptedHandler<>(type)));
        return StepHandlerRegistry.of(handlers);
    }

    @SuppressWarnings("unchecked") // Each type is a permitted subclass of Step or of one of its sealed subtypes.
    private static Stream<Class<? extends Step>> listStepTypes(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(ScriptedHandlers::listStepTypes)
                : Stream.of((Class<? extends Step>) type);
    }

    private final class ScriptedHandler<S extends Step> implements StepHandler<S, Note> {

        private final Class<S> type;

        ScriptedHandler(Class<S> type) {
            this.type = type;
        }

        @Override
        public Class<S> stepType() {
            return type;
        }

        @Override
        public Class<Note> memoryType() {
            return Note.class;
        }

        @Override
        public Outcome advance(S step, StepContext context, StepMemory<Note> memory) {
            String question = step instanceof Gate gate ? gate.question() : step.tag();
            calls.add(question);
            contexts.add(context);
            if (hasWorkInFlight) {
                context.windDown().reportWorkInFlight();
            }
            lastMemory = memory.get();
            Optional.ofNullable(pendingMemories.remove(question)).map(Note::new).ifPresent(memory::set);
            RuntimeException failure = failures.remove(question);
            if (failure != null) {
                throw failure;
            }
            return Optional.ofNullable(scripts.get(question))
                    .map(Deque::poll)
                    .orElseGet(() -> Outcome.done("Did " + question));
        }
    }
}
