package io.convoy.migration.plan.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * One thing that a step creates, changes or destroys, in plain text for reviewers. A plan lists effects that differ only in their names together.
 *
 * @param names the keyspaces, nodes or other resources that {@code subject} stands for
 * @param site the datacenter of the plan's {@link Overview} whose machines are the subject
 * @param keptFor how long the subject outlasts the step, if aftercare deletes it
 */
public record PlannedEffect(
        Action action, String subject, List<String> names, Optional<String> site, Optional<Duration> keptFor) {

    public enum Action {
        CREATE,
        CHANGE,
        DESTROY,
        /** The subject stays, although other moves destroy it. */
        KEEP;

        public PlannedEffect of(String subject) {
            return of(subject, List.of());
        }

        public PlannedEffect of(String subject, List<?> names) {
            return new PlannedEffect(
                    this, subject, names.stream().map(Object::toString).toList(), Optional.empty(), Optional.empty());
        }
    }

    public PlannedEffect {
        names = List.copyOf(names);
    }

    public PlannedEffect withSite(String datacenter) {
        return new PlannedEffect(action, subject, names, Optional.of(datacenter), keptFor);
    }

    public PlannedEffect withKeptFor(Optional<Duration> duration) {
        return new PlannedEffect(action, subject, names, site, duration);
    }
}
