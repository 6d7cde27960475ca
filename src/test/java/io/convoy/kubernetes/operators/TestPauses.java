package io.convoy.kubernetes.operators;

import io.convoy.base.RunId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Stores the pauses of Kubernetes operators in memory. It takes no locks, so it models a single Convoy instance. */
public final class TestPauses implements PauseLedger {

    private final List<OperatorPause> pauses = new ArrayList<>();

    @Override
    public List<OperatorPause> of(String deployment) {
        return pauses.stream()
                .filter(pause -> pause.deployment().equals(deployment))
                .toList();
    }

    @Override
    public List<OperatorPause> all() {
        return List.copyOf(pauses);
    }

    @Override
    public void keep(OperatorPause pause) {
        if (of(pause.deployment()).stream().noneMatch(held -> held.run().equals(pause.run()))) {
            pauses.add(pause);
        }
    }

    @Override
    public void forget(RunId run, String deployment) {
        pauses.removeIf(pause -> pause.run().equals(run) && pause.deployment().equals(deployment));
    }

    @Override
    public <T> Optional<T> alone(String deployment, Callable<T> work) {
        try {
            return Optional.of(work.call());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
