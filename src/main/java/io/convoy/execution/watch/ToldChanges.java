package io.convoy.execution.watch;

import io.convoy.base.RunId;
import io.convoy.execution.run.Difference;
import io.convoy.execution.store.WatchStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.List;

/** What others have changed about the cluster of a run, as far as the run has told of it. */
@ApplicationScoped
public class ToldChanges {

    private final WatchStore table;

    ToldChanges(WatchStore table) {
        this.table = table;
    }

    /** A {@link Difference}, and whether somebody has let the run go on with it. */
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
