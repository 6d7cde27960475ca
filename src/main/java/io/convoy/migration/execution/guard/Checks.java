package io.convoy.migration.execution.guard;

import io.convoy.migration.execution.run.Position;
import java.util.List;

/** Finds the checks that apply to a step. */
public interface Checks {

    /** A check, with the row by which it applies. */
    record Entry<C extends Check>(C check, CheckRow row) {

        public boolean has(CheckRow.Option option) {
            return row.options().contains(option);
        }
    }

    List<CheckRow> listRows(String strategy);

    Check getCheck(CheckRow row);

    /** Lists the checks of one kind that apply at the position, in their order. */
    default <C extends Check> List<Entry<C>> listEntries(Class<C> kind, Position position) {
        return listRows(position.plan().strategy()).stream()
                .filter(row -> kind.isAssignableFrom(row.kind()) && row.appliesAt(position))
                .map(row -> new Entry<>(kind.cast(getCheck(row)), row))
                .toList();
    }

    default <C extends Check> List<C> list(Class<C> kind, Position position) {
        return listEntries(kind, position).stream().map(Entry::check).toList();
    }
}
