package io.convoy.compatibility;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Turns Prometheus' text format into {@link Facts}: the name, type and labels of each {@code convoy_*} metric. */
final class MetricFacts {
    private static final Pattern TYPE = Pattern.compile("^# TYPE (convoy_\\w+) (\\w+)", Pattern.MULTILINE);
    private static final Pattern SAMPLE = Pattern.compile("^(convoy_\\w+)(.*)", Pattern.MULTILINE);
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private MetricFacts() {}

    static Set<String> of(String exposition) {
        Set<String> facts = new TreeSet<>();
        TYPE.matcher(exposition).results().forEach(type -> facts.add(type.group(1) + " > :" + type.group(2)));
        SAMPLE.matcher(exposition).results().forEach(sample -> {
            facts.add(sample.group(1));
            LABEL.matcher(sample.group(2))
                    .results()
                    .forEach(label -> facts.add(sample.group(1) + " > " + label.group(1) + " > =" + label.group(2)));
        });
        return facts;
    }
}
