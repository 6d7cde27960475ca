package io.convoy.inventory.tools;

import io.convoy.base.Plurals;
import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.TextLine;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code kafka-topics --describe} to find the brokers that hold replicas. */
final class TopicDescriptionReader implements TextFormatReader {

    private static final Pattern PARTITION =
            Pattern.compile("\\s*Topic: ?(\\S+)\\s+Partition: ?\\d+\\s+Leader: ?\\S+\\s+Replicas: ?([\\d,]+)\\s.*");
    private static final int MAX_LINE_LENGTH = 8192;

    @Override
    public ImportFormat format() {
        return ImportFormat.KAFKA_TOPICS;
    }

    @Override
    public boolean canRead(String text) {
        return text.contains("PartitionCount:") && text.contains("Replicas:");
    }

    @Override
    public void read(String text, FactCollector collector) {
        Set<String> topics = new HashSet<>();
        Set<Integer> brokers = new TreeSet<>();
        int partitions = 0;
        for (TextLine line : TextLine.splitLines(text, collector.problems())) {
            Matcher partition = PARTITION.matcher(line.text());
            if (line.text().length() < MAX_LINE_LENGTH && partition.matches()) {
                partitions++;
                topics.add(partition.group(1));
                Arrays.stream(partition.group(2).split(","))
                        .filter(id -> id.matches("\\d{1,9}"))
                        .map(Integer::valueOf)
                        .forEach(brokers::add);
            }
        }
        brokers.forEach(
                id -> collector.add(FactRow.fromTool(collector.problems().rootLocation(1, 1))
                        .with(Column.KIND, "kafka")
                        .with(Column.HOST, "broker-" + id)));
        collector
                .problems()
                .notes()
                .addSummary(
                        collector.problems().rootLocation(1, 1),
                        Plurals.format(topics.size(), "topic") + " with " + Plurals.format(partitions, "partition")
                                + " on " + Plurals.format(brokers.size(), "broker"));
    }
}
