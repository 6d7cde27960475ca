package io.convoy.simulation.search;

import java.util.List;
import java.util.ServiceLoader;

/** A migration strategy that the simulator can search. Implementations are listed in {@code META-INF/services}. */
public interface Strategy {

    String name();

    /** Lists what the seed chooses about the cluster and its target. */
    List<Choice> listOptions();

    /** Resets the virtual time, creates the cluster, and plans its move. */
    World createWorld(long seed, Chosen options);

    /** Lists every kind of step that its plans can have, for the report of those that no move has reached. */
    List<Class<?>> listStepTypes();

    /** Lists the types of objection for the same report, such as {@code hints}, and the gates' proofs as {@code proof:NAME}. */
    List<String> listObjections();

    /** Returns whether this strategy runs the other's steps, and so has its known failures too. */
    default boolean includes(Strategy other) {
        return name().equals(other.name());
    }

    static List<Strategy> listAll() {
        return ServiceLoader.load(Strategy.class, Strategy.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    static Strategy named(String name) {
        return listAll().stream()
                .filter(strategy -> strategy.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The simulator has no strategy " + name));
    }
}
