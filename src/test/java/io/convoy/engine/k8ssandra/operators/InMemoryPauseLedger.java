package io.convoy.engine.k8ssandra.operators;

import io.convoy.common.base.RunId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Stores the pauses of Kubernetes operators in memory. It takes no locks, so it models a single Convoy instance. */
public final class InMemoryPauseLedger implements PauseLedger {

    private final List<OperatorPause> pauses = new ArrayList<>();

    @Override
    public List<OperatorPause> findPauses(String deployment) {
        return pauses.stream()
                .filter(pause -> pause.deploymentUid().equals(deployment))
                .toList();
    }

    @Override
    public List<OperatorPause> listAllPauses() {
        return pauses.stream()
                .sorted(Comparator.comparing(
                                (OperatorPause pause) -> pause.cluster().value())
                        .thenComparing(pause -> pause.operator().namespace())
                        .thenComparing(pause -> pause.operator().deployment()))
                .toList();
    }

    @Override
    public void save(OperatorPause pause) {
        if (findPauses(pause.deploymentUid()).stream()
                .noneMatch(existing -> existing.run().equals(pause.run()))) {
            pauses.add(pause);
        }
    }

    @Override
    public void deletePause(RunId run, String deployment) {
        pauses.removeIf(
                pause -> pause.run().equals(run) && pause.deploymentUid().equals(deployment));
    }

    @Override
    public <T> Optional<T> tryWithLock(String deployment, Callable<T> work) {
        try {
            return Optional.of(work.call());
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
