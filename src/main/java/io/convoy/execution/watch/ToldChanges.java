package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.execution.run.Difference;
import io.convoy.execution.store.WatchStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;

/** Lists the drift that a run has reported to the operator. */
@ApplicationScoped
public class ToldChanges {

    private final WatchStore table;

    ToldChanges(WatchStore table) {
        this.table = table;
    }

    /** A reported {@link Difference}, and whether an operator has accepted it by continuing the run. */
    public record ToldChange(String subject, String expected, String found, boolean accepted) {}

    @Transactional
    public List<ToldChange> of(RunId run) {
        return table.known(run).stream()
                .flatMap(known -> known.afterwards().stream()
                        .map(one -> new ToldChange(
                                one.subject(), one.expected(), one.found(), one.isAmong(known.accepted()))))
                .toList();
    }
}
