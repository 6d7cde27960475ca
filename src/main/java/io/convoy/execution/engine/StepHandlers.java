package io.convoy.execution.engine;

import io.convoy.execution.run.Outcome;
import io.convoy.execution.run.StepContext;
import io.convoy.execution.run.StepHandler;
import io.convoy.execution.store.JsonMemory;
import io.convoy.plan.model.Step;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Maps each step type to its handler. Construction fails if a type has no handler or more than one. */
@Startup
@Singleton
class StepHandlers {

    private static final String UNREADABLE =
            "Convoy's stored progress of this step could not be read and was deleted. Nothing was changed on the"
                    + " cluster. Retry: the step then starts from the cluster's current state";

    private final Map<Class<?>, StepHandler<?, ?>> byType = new HashMap<>();

    @Inject
    StepHandlers(@Any Instance<StepHandler<?, ?>> handlers) {
        this(handlers.stream().toList());
    }

    private StepHandlers(List<StepHandler<?, ?>> handlers) {
        for (StepHandler<?, ?> handler : handlers) {
            if (byType.put(handler.stepType(), handler) != null) {
                throw new IllegalStateException("Two handlers for the step " + handler.stepType());
            }
        }
        List<String> missing = new ArrayList<>();
        variants(Step.class).filter(type -> !byType.containsKey(type)).forEach(type -> missing.add(type.getName()));
        if (!missing.isEmpty()) {
            throw new IllegalStateException("Steps without a handler: " + missing);
        }
    }

    static StepHandlers of(List<StepHandler<?, ?>> handlers) {
        return new StepHandlers(handlers);
    }

    @SuppressWarnings("unchecked") // The map holds each handler under its own step type.
    Outcome advance(Step step, StepContext context, JsonMemory memory) {
        StepHandler<Step, Record> handler = (StepHandler<Step, Record>) byType.get(step.getClass());
        if (handler == null) {
            throw new IllegalStateException("No handler for the step " + step.tag());
        }
        return memory.as(handler.memoryType())
                .map(known -> handler.advance(step, context, known))
                .orElseGet(() -> Outcome.giveUp(UNREADABLE));
    }

    private static Stream<Class<?>> variants(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(StepHandlers::variants)
                : Stream.of(type);
    }
}
