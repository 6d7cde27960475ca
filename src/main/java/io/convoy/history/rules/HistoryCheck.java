package io.convoy.history.rules;

import io.convoy.audit.AuditEntry;
import io.convoy.history.past.Act;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;

/**
 * Replays the audit log from its first entry and checks that the program's rules were obeyed. For each entry:
 *
 * <ol>
 * <li>Every rule checks the event against the state before it.
 * <li>The event is applied to the state.
 * </ol> The state holds only open items and one record per cluster. This class is not thread-safe.
 */
public final class HistoryCheck {

    /** The maximum number of violations that a report lists. Further ones are only counted. */
    public static final int MOST_TOLD = 200;

    private static final List<Rule> RULES = List.of(
            new OneRunRule(),
            new AdmittedRule(),
            new ApprovalRule(),
            new AgainRule(),
            new HoldRule(),
            new WaveRule(),
            new WaveOrderRule(),
            new PilotRule(),
            new DependencyRule(),
            new OpenTimeRule(),
            new LimitRule(),
            new PastReturnRule(),
            new StandingRule(),
            new OnceRule(),
            new SchemaFreezeRule(),
            new LeaseRule());

    private final Past past = new Past();
    private final Findings findings = Findings.none();
    private long entries;
    private long starts;
    private long steps;

    /** Checks and applies the next audit entry. */
    public void add(AuditEntry entry) {
        entries++;
        try {
            add(Act.of(entry));
        } catch (IllegalArgumentException | DateTimeException e) {
            findings.add(new Violation(
                    entry.sequence(),
                    entry.act().at(),
                    entry.act().subject(),
                    "form",
                    entry.act().act() + " cannot be read: " + e.getMessage()));
        }
    }

    /**
     * Returns the result for the entries added so far.
     *
     * @param asOf the time up to which the audit log is complete
     */
    public HistoryReport report(Instant asOf) {
        Findings all = findings.copy();
        RULES.forEach(rule -> rule.leftOver(past, asOf).forEach(all::add));
        return new HistoryReport(entries, starts, steps, past.leases().taken(), all.count(), all.told());
    }

    private void add(Act act) {
        for (Rule rule : RULES) {
            for (String what : rule.broken(act, past)) {
                findings.add(new Violation(act.sequence(), act.at(), act.cluster(), rule.name(), what));
            }
        }
        if (act.is(Act.ADMITTED)) {
            starts++;
        } else if (act.is(Act.BEGUN)) {
            steps++;
        }
        past.add(act);
    }
}
