package io.convoy.audit;

import io.convoy.base.Actor;
import java.time.Instant;

/** An audit entry that has no timestamp or sequence number yet, because its transaction has not committed. */
record PendingEntry(Actor actor, String act, String subject, String details) {

    AuditAct at(Instant now) {
        return new AuditAct(now, actor, act, subject, details);
    }
}
