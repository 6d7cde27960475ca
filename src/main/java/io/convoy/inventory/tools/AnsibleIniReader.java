package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.SourceItem.Scalar;
import io.convoy.inventory.foreign.TextLine;
import io.convoy.inventory.gathering.FactCollector;
import io.convoy.inventory.model.Quoted;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Ansible inventories in INI format. */
final class AnsibleIniReader implements TextFormatReader {

    private static final Pattern SECTION = Pattern.compile("\\[([^\\[\\]:\\s]+)(?::(children|vars))?]\\s*(?:#.*)?");
    private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_]\\w*)\\s*=\\s*(\"[^\"]*\"|'[^']*'|[^\\s#]*)");
    private static final Pattern SECTION_LINE = Pattern.compile("(?m)^[ \\t]*(" + SECTION.pattern() + ")\\s*$");
    private static final int MAX_LINE_LENGTH = 8192;

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean canRead(String text) {
        return SECTION_LINE.matcher(text).find() || text.contains("ansible_host=");
    }

    @Override
    public void read(String text, FactCollector collector) {
        AnsibleHosts hosts = new AnsibleHosts(collector);
        AnsibleGroup group = hosts.getOrCreateGroup("ungrouped");
        String sectionType = "";
        for (TextLine line : TextLine.splitLines(text, collector.problems())) {
            String content = line.text().strip();
            Matcher section = SECTION.matcher(content);
            if (content.isEmpty() || content.startsWith("#") || content.startsWith(";")) {
                continue;
            }
            if (content.length() > MAX_LINE_LENGTH) {
                collector.leaveOut(line.location(), "this line is longer than " + MAX_LINE_LENGTH + " characters");
            } else if (content.matches("\\[[^:\\]]*(:(children|vars))?]?\\s*(#.*)?") && !section.matches()) {
                collector
                        .problems()
                        .add(
                                line.location(),
                                Quoted.of(content) + " is not a group: write its name in brackets, without spaces");
            } else if (section.matches()) {
                group = hosts.getOrCreateGroup(section.group(1));
                sectionType = section.group(2) == null ? "" : section.group(2);
            } else if (sectionType.equals("children")) {
                hosts.getOrCreateGroup(content.split("\\s", 2)[0]).addParent(group);
            } else if (sectionType.equals("vars")) {
                AnsibleGroup currentGroup = group;
                String[] variable = content.split("=", 2);
                String value = variable[variable.length - 1].strip().replaceFirst("\\s#.*", "");
                currentGroup.setVariable(variable[0].strip(), new Scalar(line.location(), unquote(value)));
            } else {
                String[] parts = content.split("\\s+", 2);
                hosts.addHosts(
                        parts[0], group, line.location(), parts.length > 1 ? parseVariables(parts[1], line) : Map.of());
            }
        }
        hosts.addAllRows();
    }

    private static Map<String, Scalar> parseVariables(String text, TextLine line) {
        Map<String, Scalar> variables = new LinkedHashMap<>();
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            variables.put(variable.group(1), new Scalar(line.location(), unquote(variable.group(2))));
        }
        return variables;
    }

    private static String unquote(String value) {
        return value.strip().replaceAll("^['\"]|['\"]$", "");
    }
}
