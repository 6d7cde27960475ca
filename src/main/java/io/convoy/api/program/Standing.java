package io.convoy.api.program;

import io.convoy.wave.service.WorkWindow;
import java.util.List;

/** A cluster's window, and the holds on it, its wave, its region or the program. */
public record Standing(WorkWindow window, List<HoldView> holds) {
    public Standing {
        holds = List.copyOf(holds);
    }
}
