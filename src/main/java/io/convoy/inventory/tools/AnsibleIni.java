package io.convoy.inventory.tools;

import io.convoy.inventory.file.ImportFormat;
import io.convoy.inventory.file.Item.Scalar;
import io.convoy.inventory.foreign.Line;
import io.convoy.inventory.gathering.Gathering;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads Ansible inventories in INI format. */
final class AnsibleIni implements TextTool {

    private static final Pattern SECTION = Pattern.compile("\\[([^\\[\\]:\\s]+)(?::(children|vars))?]\\s*(?:#.*)?");
    private static final Pattern VARIABLE = Pattern.compile("([A-Za-z_]\\w*)\\s*=\\s*(\"[^\"]*\"|'[^']*'|[^\\s#]*)");
    private static final Pattern FIRST = Pattern.compile("(?m)^(" + SECTION.pattern() + ")\\s*$");
    private static final int LONGEST_LINE = 8192;

    @Override
    public ImportFormat format() {
        return ImportFormat.ANSIBLE;
    }

    @Override
    public boolean knows(String text) {
        return FIRST.matcher(text).find() || text.contains("ansible_host=");
    }

    @Override
    public void read(String text, Gathering gathering) {
        AnsibleHosts hosts = new AnsibleHosts(gathering);
        AnsibleGroup group = hosts.group("ungrouped");
        String part = "";
        for (Line line : Line.of(text, gathering.problems())) {
            String words = line.text().strip();
            Matcher section = SECTION.matcher(words);
            if (words.isEmpty() || words.startsWith("#") || words.startsWith(";") || words.length() > LONGEST_LINE) {
                continue;
            }
            if (section.matches()) {
                group = hosts.group(section.group(1));
                part = section.group(2) == null ? "" : section.group(2);
            } else if (part.equals("children")) {
                hosts.group(words.split("\\s", 2)[0]).childOf(group);
            } else if (part.equals("vars")) {
                AnsibleGroup ofVariables = group;
                String[] variable = words.split("=", 2);
                String value = variable[variable.length - 1].strip().replaceFirst("\\s#.*", "");
                ofVariables.variable(variable[0].strip(), new Scalar(line.place(), unquoted(value)));
            } else {
                String[] parts = words.split("\\s+", 2);
                hosts.add(parts[0], group, line.place(), parts.length > 1 ? variables(parts[1], line) : Map.of());
            }
        }
        hosts.finish();
    }

    private static Map<String, Scalar> variables(String text, Line line) {
        Map<String, Scalar> variables = new LinkedHashMap<>();
        Matcher variable = VARIABLE.matcher(text);
        while (variable.find()) {
            variables.put(variable.group(1), new Scalar(line.place(), unquoted(variable.group(2))));
        }
        return variables;
    }

    private static String unquoted(String value) {
        return value.strip().replaceAll("^['\"]|['\"]$", "");
    }
}
