package io.convoy.history.rules;

import io.convoy.history.past.Act;
import io.convoy.history.past.RunThen;
import java.util.List;

/** Checks that a run that is paused or needs attention starts no step until an operator continues it. */
final class StandingRule implements Rule {

    @Override
    public String name() {
        return "standing";
    }

    @Override
    public List<String> broken(Act act, Past past) {
        if (!act.is(Act.BEGUN)) {
            return List.of();
        }
        return past.run(act).flatMap(RunThen::stoodStillBy).stream()
                .map(since -> "begins step " + act.text("step") + " while its run stands still (" + since + ")")
                .toList();
    }
}
