package io.convoy.program.decide;

import io.convoy.program.model.Bound;
import io.convoy.program.model.Member;
import io.convoy.program.selection.DurationModel;
import io.convoy.program.selection.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Assigns an index to each {@link LimitSlot} and computes each cluster's shares of the slots. */
final class Slots {

    private final List<Bound> bounds;
    private final DurationModel pace;
    private final List<Slot> slots = new ArrayList<>();
    private final Map<Slot, Integer> numbers = new HashMap<>();

    Slots(List<Bound> bounds, DurationModel pace) {
        this.bounds = bounds;
        this.pace = pace;
    }

    List<Member.Share> sharesOf(Subject subject) {
        List<Member.Share> shares = new ArrayList<>();
        for (Bound bound : bounds) {
            for (String value : subject.traits().in(bound.by())) {
                if (bound.governs(value)) {
                    shares.add(new Member.Share(
                            number(Slot.of(bound, value)), bound.measure().taken(subject, pace)));
                }
            }
        }
        return shares;
    }

    List<Slot> all() {
        return slots;
    }

    private int number(Slot slot) {
        return numbers.computeIfAbsent(slot, added -> {
            slots.add(added);
            return slots.size() - 1;
        });
    }
}
