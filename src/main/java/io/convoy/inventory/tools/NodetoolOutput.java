package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.foreign.Line;
import io.convoy.inventory.foreign.Regions;
import io.convoy.inventory.gathering.Column;
import io.convoy.inventory.gathering.FactRow;
import io.convoy.inventory.gathering.Gathering;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the output of {@code nodetool status}, {@code describecluster}, {@code info} and {@code version}, in one file
 * or in several. A ring belongs to the cluster that was last named before it.
 */
final class NodetoolOutput implements TextTool {

    private static final Pattern DATACENTER = Pattern.compile("Datacenter: (\\S+)\\s*");
    private static final Pattern NODE =
            Pattern.compile("([UD?][NLJMS?])\\s+(\\S+)\\s+(\\?|[\\d.,]+)\\s*([KMGTP]?i?B|bytes)?\\s.*?(\\S+)\\s*");
    private static final Pattern NAME = Pattern.compile("\\s*Name: (.+)");
    private static final String NUMBER = "(\\d+(?:\\.\\d+){1,3}(?:-\\w+)?)";
    private static final Pattern VERSION =
            Pattern.compile("\\s*(?:ReleaseVersion: " + NUMBER + "|" + NUMBER + ": \\[.*])\\s*");
    private static final Pattern SNITCH = Pattern.compile("\\s*Snitch: .*?(Ec2|GoogleCloud|Azure)\\w*Snitch\\s*");
    private static final String INFO = "Gossip active ";
    private static final int LONGEST_LINE = 4096;

    @Override
    public ImportFormat format() {
        return ImportFormat.NODETOOL;
    }

    @Override
    public boolean knows(String text) {
        return text.contains("Cluster Information:")
                || text.contains("ReleaseVersion: ")
                || text.contains(INFO)
                || (text.contains("Datacenter: ") && text.contains("Status=Up/Down"));
    }

    @Override
    public void read(String text, Gathering gathering) {
        Ring ring = new Ring(gathering);
        Line.of(text, gathering.problems()).stream()
                .filter(line -> line.text().length() < LONGEST_LINE)
                .forEach(ring::read);
        ring.end();
    }

    /** Parses the output line by line and holds the state of the current cluster. */
    private static final class Ring {

        private final Gathering gathering;
        private String cluster = "";
        private String provider = "";
        private String datacenter = "";
        private Optional<FactRow> oldest = Optional.empty();

        private Ring(Gathering gathering) {
            this.gathering = gathering;
        }

        private void read(Line line) {
            Matcher name = NAME.matcher(line.text());
            Matcher snitch = SNITCH.matcher(line.text());
            Matcher version = VERSION.matcher(line.text());
            Matcher place = DATACENTER.matcher(line.text());
            Matcher node = NODE.matcher(line.text());
            if (line.text().startsWith(INFO)) {
                gathering.add(row(line));
                gathering.problems().notes().left(line.place(), "the output of 'nodetool info' for one node");
            } else if (name.matches()) {
                end();
                cluster = name.group(1).strip();
                gathering.add(row(line));
            } else if (snitch.matches()) {
                provider = snitch.group(1)
                        .replace("Ec2", "aws")
                        .replace("GoogleCloud", "gcp")
                        .replace("Azure", "azure");
            } else if (version.matches()) {
                oldest = Stream.concat(
                                oldest.stream(),
                                Stream.of(row(line)
                                        .with(
                                                Column.VERSION,
                                                version.group(1) == null ? version.group(2) : version.group(1))))
                        .min(Comparator.comparing(row -> Version.parse(row.text(Column.VERSION))));
            } else if (place.matches()) {
                datacenter = place.group(1);
            } else if (node.matches()) {
                node(line, node);
            }
        }

        /**
         * Adds the oldest version seen for the current cluster. During an upgrade there are several, and the oldest
         * limits what the cluster can do.
         */
        private void end() {
            oldest.ifPresent(gathering::add);
            oldest = Optional.empty();
        }

        private FactRow row(Line line) {
            return FactRow.ofTool(line.place())
                    .with(Column.KIND, "cassandra")
                    .with(Column.CLUSTER, cluster)
                    .with(Column.PROVIDER, provider);
        }

        private void node(Line line, Matcher node) {
            FactRow row = row(line)
                    .with(Column.ADDRESS, node.group(2))
                    .with(Column.DATACENTER, datacenter)
                    .with(Column.RACK, node.group(5))
                    .with(Column.LOAD, load(node.group(3), String.valueOf(node.group(4))));
            Regions.copyFrom(datacenter, row);
            // Ec2Snitch omits a region's "-1" from the datacenter's name. The digit is at the start of the rack's name.
            if (provider.equals("aws") && node.group(5).matches("\\d[a-z]")) {
                Regions.copyFrom(datacenter + "-" + node.group(5).charAt(0), row);
            }
            gathering.add(row);
        }

        /** Converts a node's load to the inventory's notation. Old Cassandra versions write GB but mean GiB. */
        private static String load(String number, String unit) {
            return number.equals("?")
                    ? ""
                    : number.replace(',', '.') + unit.replace("bytes", "B").replaceFirst("^([KMGTP])B$", "$1iB");
        }
    }
}
