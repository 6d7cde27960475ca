package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Line;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import io.convoy.inventory.model.Counted;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code kafka-topics --describe} to find the brokers that hold replicas. */
final class TopicDescriptions implements TextTool {

    private static final Pattern PARTITION =
            Pattern.compile("\\s*Topic: ?(\\S+)\\s+Partition: ?\\d+\\s+Leader: ?\\S+\\s+Replicas: ?([\\d,]+)\\s.*");
    private static final int LONGEST_LINE = 8192;

    @Override
    public ImportFormat format() {
        return ImportFormat.KAFKA_TOPICS;
    }

    @Override
    public boolean knows(String text) {
        return text.contains("PartitionCount:") && text.contains("Replicas:");
    }

    @Override
    public void read(String text, Gathering gathering) {
        Set<String> topics = new HashSet<>();
        Set<Integer> brokers = new TreeSet<>();
        int partitions = 0;
        for (Line line : Line.of(text, gathering.problems())) {
            Matcher partition = PARTITION.matcher(line.text());
            if (line.text().length() < LONGEST_LINE && partition.matches()) {
                partitions++;
                topics.add(partition.group(1));
                Arrays.stream(partition.group(2).split(","))
                        .filter(id -> id.matches("\\d{1,9}"))
                        .map(Integer::valueOf)
                        .forEach(brokers::add);
            }
        }
        brokers.forEach(id -> gathering.add(FactRow.ofTool(gathering.problems().root(1, 1))
                .with(Column.KIND, "kafka")
                .with(Column.HOST, "broker-" + id)));
        gathering
                .problems()
                .notes()
                .understood(
                        gathering.problems().root(1, 1),
                        Counted.of(topics.size(), "topic") + " with " + Counted.of(partitions, "partition") + " on "
                                + Counted.of(brokers.size(), "broker"));
    }
}
