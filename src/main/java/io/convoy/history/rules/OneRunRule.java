package io.convoy.history.rules;

import io.convoy.history.past.Act;
import io.convoy.history.past.ClusterThen;
import java.util.List;

/** Checks that a cluster has at most one active run. */
final class OneRunRule implements Rule {

    @Override
    public String name() {
        return "one-run";
    }

    @Override
    public List<String> broken(Act act, Past past) {
        if (!act.is("run.created") && !act.is(Act.ADMITTED)) {
            return List.of();
        }
        return past.known(act.cluster()).flatMap(ClusterThen::run).stream()
                .filter(open -> !open.id().equals(act.run()))
                .map(open -> "run " + act.run() + " begins while run " + open.id() + " has not ended")
                .toList();
    }
}
