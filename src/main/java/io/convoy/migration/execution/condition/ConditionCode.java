package io.convoy.migration.execution.condition;

import java.util.List;
import java.util.stream.Stream;

/**
 * The stable name of a kind of {@link Condition}. Add a code to its family in alphabetical order. A released code keeps
 * its name, because alerts and scripts select by it. {@code ConditionsPageTest} writes the manual's list.
 */
public sealed interface ConditionCode
        permits RunCode, ScheduleCode, MonitorCode, CassandraCode, K8ssandraCode, KafkaCode {

    /**
     * What holds for a code's conditions, unless their check knows better.
     *
     * @param title an imperative that "of CLUSTER" can follow, such as "Edit the seed lists"
     * @param remedy whole sentences, with the safe way first
     */
    record Definition(Effect effect, Concern concern, Transience transience, String title, String remedy) {
        Definition(Effect effect, Concern concern, String title, String remedy) {
            this(effect, concern, Transience.LASTING, title, remedy);
        }
    }

    String name();

    Definition definition();

    /** Creates a condition of the run as a whole. */
    default Condition toCondition(String text) {
        return toCondition("", text);
    }

    /** Creates a condition that every reader of the cluster may see, and whose harm is only possible. */
    default Condition toCondition(String subject, String text) {
        Definition defaults = definition();
        return new Condition(
                name(),
                subject,
                defaults.effect(),
                defaults.concern(),
                Condition.Certainty.POSSIBLE,
                Condition.Audience.CLUSTER,
                defaults.title(),
                text,
                defaults.remedy());
    }

    /** Lists the catalogue, family by family. */
    static List<ConditionCode> listAll() {
        return Stream.of(ConditionCode.class.getPermittedSubclasses())
                .flatMap(family -> Stream.of(family.getEnumConstants()))
                .map(ConditionCode.class::cast)
                .toList();
    }
}
