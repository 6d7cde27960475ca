package io.convoy.plan.model;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Lists all concrete types of {@link Step}. */
public final class StepFamily {

    private static final List<Class<? extends Step>> VARIANTS =
            below(Step.class).sorted(Comparator.comparing(Step::tagOf)).toList();

    private StepFamily() {}

    /** Returns the record classes that implement {@link Step}, ordered by tag. */
    public static List<Class<? extends Step>> variants() {
        return VARIANTS;
    }

    private static Stream<Class<? extends Step>> below(Class<?> type) {
        if (!type.isSealed()) {
            return Stream.of(type.asSubclass(Step.class));
        }
        return Arrays.stream(type.getPermittedSubclasses()).flatMap(StepFamily::below);
    }
}
