package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.foreign.TextLine;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.gathering.FactRow;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the output of {@code nodetool status}, {@code describecluster}, {@code info} and {@code version}, in one file
 * or in several. The output of {@code status} does not name its cluster, so its nodes are assigned to the cluster that
 * the nearest preceding {@code describecluster} output names.
 */
final class NodetoolOutputReader implements TextFormatReader {

    private static final Pattern DATACENTER = Pattern.compile("Datacenter: (\\S+)\\s*");
    /**
     * Matches a node's line in {@code nodetool status}. The groups are the status, the address, the load, the load's
     * unit and the rack.
     */
    private static final Pattern NODE =
            Pattern.compile("([UD?][NLJMS?])\\s+(\\S+)\\s+(\\?|[\\d.,]+)\\s*([KMGTP]?i?B|bytes)?\\s.*?(\\S+)\\s*");

    private static final Pattern NAME = Pattern.compile("\\s*Name: (.+)");
    private static final String VERSION_NUMBER = "(\\d+(?:\\.\\d+){1,3}(?:-\\w+)?)";
    private static final Pattern VERSION =
            Pattern.compile("\\s*(?:ReleaseVersion: " + VERSION_NUMBER + "|" + VERSION_NUMBER + ": \\[.*])\\s*");
    private static final Pattern SNITCH = Pattern.compile("\\s*Snitch: .*?(Ec2|GoogleCloud|Azure)\\w*Snitch\\s*");
    /** The start of a line by which the output of {@code nodetool info} is recognised. */
    private static final String INFO_MARKER = "Gossip active ";

    private static final int MAX_LINE_LENGTH = 4096;

    @Override
    public ImportFormat format() {
        return ImportFormat.NODETOOL;
    }

    @Override
    public boolean canRead(String text) {
        return text.contains("Cluster Information:")
                || text.contains("ReleaseVersion: ")
                || text.contains(INFO_MARKER)
                || (text.contains("Datacenter: ") && text.contains("Status=Up/Down"));
    }

    @Override
    public void read(String text, FactCollector collector) {
        RingParser parser = new RingParser(collector);
        TextLine.splitLines(text, collector.problems()).stream()
                .filter(line -> line.text().length() < MAX_LINE_LENGTH)
                .forEach(parser::readLine);
        parser.finishCluster();
    }

    /** Parses the output line by line and holds the state of the current cluster. */
    private static final class RingParser {

        private final FactCollector collector;
        private String cluster = "";
        private String provider = "";
        private String datacenter = "";
        private Optional<FactRow> oldestVersionRow = Optional.empty();

        private RingParser(FactCollector collector) {
            this.collector = collector;
        }

        private void readLine(TextLine line) {
            Matcher name = NAME.matcher(line.text());
            Matcher snitch = SNITCH.matcher(line.text());
            Matcher version = VERSION.matcher(line.text());
            Matcher datacenterHeading = DATACENTER.matcher(line.text());
            Matcher node = NODE.matcher(line.text());
            if (line.text().startsWith(INFO_MARKER)) {
                collector.add(newRow(line));
                collector.problems().notes().addIgnored(line.location(), "the output of 'nodetool info' for one node");
            } else if (name.matches()) {
                finishCluster();
                cluster = name.group(1).strip();
                collector.add(newRow(line));
            } else if (snitch.matches()) {
                provider = snitch.group(1)
                        .replace("Ec2", "aws")
                        .replace("GoogleCloud", "gcp")
                        .replace("Azure", "azure");
            } else if (version.matches()) {
                oldestVersionRow = Stream.concat(
                                oldestVersionRow.stream(),
                                Stream.of(newRow(line)
                                        .with(
                                                Column.VERSION,
                                                version.group(1) == null ? version.group(2) : version.group(1))))
                        .min(Comparator.comparing(row -> Version.parse(row.getText(Column.VERSION))));
            } else if (datacenterHeading.matches()) {
                datacenter = datacenterHeading.group(1);
            } else if (node.matches()) {
                addNode(line, node);
            }
        }

        /**
         * Sets the version of the cluster just parsed to the oldest Cassandra version among its nodes. During an
         * upgrade the nodes run several versions, and the oldest limits what the cluster can do.
         */
        private void finishCluster() {
            oldestVersionRow.ifPresent(collector::add);
            oldestVersionRow = Optional.empty();
        }

        private FactRow newRow(TextLine line) {
            return FactRow.fromTool(line.location())
                    .with(Column.KIND, "cassandra")
                    .with(Column.CLUSTER, cluster)
                    .with(Column.PROVIDER, provider);
        }

        private void addNode(TextLine line, Matcher node) {
            FactRow row = newRow(line)
                    .with(Column.ADDRESS, node.group(2))
                    .with(Column.DATACENTER, datacenter)
                    .with(Column.RACK, node.group(5))
                    .with(Column.LOAD, normalizeLoad(node.group(3), String.valueOf(node.group(4))));
            Regions.inferProviderAndRegion(datacenter, row);
            // Ec2Snitch names region us-east-1 "us-east" and its zones "1a", "1b" and so on. Take the missing digit
            // from the rack's name to restore the region.
            if (provider.equals("aws") && node.group(5).matches("\\d[a-z]")) {
                Regions.inferProviderAndRegion(datacenter + "-" + node.group(5).charAt(0), row);
            }
            collector.add(row);
        }

        /** Converts a node's load to the inventory's notation. Old Cassandra versions write GB but mean GiB. */
        private static String normalizeLoad(String number, String unit) {
            return number.equals("?")
                    ? ""
                    : number.replace(',', '.') + unit.replace("bytes", "B").replaceFirst("^([KMGTP])B$", "$1iB");
        }
    }
}
