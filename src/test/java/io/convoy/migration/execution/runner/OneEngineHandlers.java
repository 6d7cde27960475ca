package io.convoy.migration.execution.runner;

import com.google.common.base.Suppliers;
import io.convoy.Stubs;
import io.convoy.common.base.TypeArguments;
import io.convoy.migration.execution.run.Outcome;
import io.convoy.migration.execution.run.StepContext;
import io.convoy.migration.execution.run.StepHandler;
import io.convoy.migration.execution.run.StepMemory;
import io.convoy.migration.plan.model.Step;
import io.convoy.simulation.Beans;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Registers the production handlers of a simulation. Each is created at its first step, so other engines need none. */
public final class OneEngineHandlers {

    private OneEngineHandlers() {}

    public static void install(Beans beans) {
        beans.putPerProcess(
                StepHandlerRegistry.class,
                () -> StepHandlerRegistry.of(listStepTypes(Step.class)
                        .<StepHandler<?, ?>>map(step -> createLazily(beans, step))
                        .toList()));
    }

    private static StepHandler<?, ?> createLazily(Beans beans, Class<?> step) {
        Supplier<StepHandler<?, ?>> handler =
                Suppliers.memoize(() -> (StepHandler<?, ?>) beans.get(beans.listTypes(StepHandler.class)
                        .filter(type -> step.equals(TypeArguments.resolve(type, StepHandler.class, 0)))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError("This engine has no handler for " + step))));
        return Stubs.create(StepHandler.class, (method, arguments) -> switch (method) {
            case "stepType" -> step;
            case "memoryType" -> handler.get().memoryType();
            default -> advance(handler.get(), arguments);
        });
    }

    @SuppressWarnings("unchecked") // The registry has read the memory as the handler's own type.
    private static <S extends Step, M extends Record> Outcome advance(StepHandler<S, M> handler, Object[] arguments) {
        return handler.advance((S) arguments[0], (StepContext) arguments[1], (StepMemory<M>) arguments[2]);
    }

    private static Stream<Class<?>> listStepTypes(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(OneEngineHandlers::listStepTypes)
                : Stream.of(type);
    }
}
