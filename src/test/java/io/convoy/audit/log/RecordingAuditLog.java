package io.convoy.audit.log;

import io.convoy.common.base.Actor;
import jakarta.enterprise.inject.Vetoed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Keeps the recorded actions in memory. */
@Vetoed
public final class RecordingAuditLog extends AuditLog {

    /** One call of {@code record}. */
    public record Recorded(String action, Map<String, ?> details) {}

    public final List<Recorded> recorded = new ArrayList<>();

    @SuppressWarnings("NullAway") // Nothing is stored.
    public RecordingAuditLog() {
        super(null, null, List.of());
    }

    @Override
    public void record(Actor actor, String action, String subject, Map<String, ?> details) {
        recorded.add(new Recorded(action, details));
    }
}
