package io.convoy.program.scheduling.triage;

import io.convoy.migration.execution.condition.Condition;

/**
 * One thing that is wrong with a run, or that it waits for, as the API shows it.
 *
 * @param subject what it is about; empty for the run as a whole
 * @param effect WARN, WAIT, CLOSE_GATE or NEED_PERSON
 * @param concern CLIENTS, DATA, CLIENTS_AND_DATA, SCHEDULE or UNKNOWN
 */
public record RunCondition(String code, String subject, String effect, String concern, String text, String remedy) {

    public static RunCondition of(Condition condition) {
        return new RunCondition(
                condition.code(),
                condition.subject(),
                condition.effect().name(),
                condition.concern().name(),
                condition.text(),
                condition.remedy());
    }
}
