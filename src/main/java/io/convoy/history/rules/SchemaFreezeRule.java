package io.convoy.history.rules;

import io.convoy.history.past.Act;
import io.convoy.history.past.Leases;
import java.util.List;

/**
 * Checks that no permit is granted or renewed during a schema freeze, and that none is open when the freeze is
 * enforced.
 */
final class SchemaFreezeRule implements Rule {

    @Override
    public String name() {
        return "schema-freeze";
    }

    @Override
    public List<String> broken(Act act, Past past) {
        return switch (act.word()) {
            case "schema-permit.granted", "schema-permit.renewed" -> frozen(act, past);
            case "schema-freeze.enforced" -> permitted(act, past);
            default -> List.of();
        };
    }

    private static List<String> frozen(Act act, Past past) {
        return past.leases().on(act.cluster(), Leases.FREEZE).stream()
                .map(freeze -> act.word() + " under the schema freeze that stands since "
                        + freeze.by().place())
                .toList();
    }

    private static List<String> permitted(Act act, Past past) {
        return past.leases().permits(act.cluster(), act.at()).stream()
                .map(permit -> "its schema is frozen while permit " + permit + " is open")
                .toList();
    }
}
