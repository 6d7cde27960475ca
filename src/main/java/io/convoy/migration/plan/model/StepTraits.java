package io.convoy.migration.plan.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The traits of one step. They are derived from its values and never stored, so plans of every release have them. */
public record StepTraits(List<StepTrait> all) {

    static final StepTraits NONE = of();

    public StepTraits {
        all = List.copyOf(all);
    }

    static StepTraits of(StepTrait... traits) {
        return new StepTraits(List.of(traits));
    }

    static StepTraits of(Stream<? extends StepTrait> traits) {
        return of(traits.toArray(StepTrait[]::new));
    }

    StepTraits with(Optional<? extends StepTrait> trait) {
        return of(Stream.concat(all.stream(), trait.stream()));
    }

    StepTraits withIf(boolean condition, StepTrait trait) {
        return condition ? with(Optional.of(trait)) : this;
    }

    public boolean has(StepTrait.Flag flag) {
        return all.contains(flag);
    }

    public <T extends StepTrait> Optional<T> find(Class<T> type) {
        return stream(type).findFirst();
    }

    public <T extends StepTrait> Stream<T> stream(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast);
    }
}
