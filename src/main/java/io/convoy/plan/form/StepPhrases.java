package io.convoy.plan.form;

import io.convoy.plan.model.PlannedBroker;
import java.util.List;
import java.util.Map;

/** Formats names, brokers and settings as Markdown code spans for the step descriptions. */
final class StepPhrases {

    private StepPhrases() {}

    /**
     * Lists the brokers by id and node name, for use after the words "the brokers". Without any, it returns "that run
     * now" to complete that phrase.
     */
    static String brokers(List<PlannedBroker> brokers) {
        return brokers.isEmpty()
                ? "that run now"
                : codes(brokers.stream()
                        .map(broker -> broker.id() + " " + broker.node())
                        .toList());
    }

    static String settings(Map<String, String> settings) {
        return codes(settings.entrySet().stream().map(Object::toString).toList());
    }

    static String codes(List<String> names) {
        return String.join(", ", names.stream().map(StepPhrases::code).toList());
    }

    static String code(Object value) {
        return "`" + value + "`";
    }
}
