package io.convoy.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the instructions in a Markdown page of the manual.
 *
 * <p>A block fenced as {@code bash} holds commands. Each starts in the first column and continues on the indented lines
 * below it. A block whose fence has {@code title="FILE"} is a file that the operator saves under that name. All other
 * blocks are illustrations.
 */
record ManualPage(String name, String text) {

    private static final String FENCE = "```";
    private static final Pattern TITLE = Pattern.compile("title=\"([^\"]+)\"");

    /** One action that the page asks the operator to take. */
    sealed interface Instruction {

        /** Returns the command, or {@code save FILE}. */
        String label();
    }

    record Command(String script) implements Instruction {

        @Override
        public String label() {
            return script;
        }
    }

    record SaveFile(String path, String content) implements Instruction {

        @Override
        public String label() {
            return "save " + path;
        }
    }

    static ManualPage read(String path) {
        try {
            return new ManualPage(path, Files.readString(Path.of(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the instructions below the second-level heading, including those of its subsections. */
    List<Instruction> instructionsOf(String heading) {
        List<Instruction> instructions = new ArrayList<>();
        boolean inSection = false;
        for (Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            String line = lines.next();
            if (line.startsWith("## ")) {
                inSection = line.equals("## " + heading);
            } else if (line.startsWith(FENCE)) {
                List<Instruction> block = parseBlock(line.substring(FENCE.length()), readBlock(lines));
                if (inSection) {
                    instructions.addAll(block);
                }
            }
        }
        if (instructions.isEmpty()) {
            throw new AssertionError(name + " has no section '" + heading + "' with commands or files");
        }
        return instructions;
    }

    private List<String> readBlock(Iterator<String> lines) {
        List<String> block = new ArrayList<>();
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.equals(FENCE)) {
                return block;
            }
            block.add(line);
        }
        throw new AssertionError(name + " ends inside a fenced block");
    }

    private static List<Instruction> parseBlock(String fence, List<String> lines) {
        Matcher title = TITLE.matcher(fence);
        if (title.find()) {
            return List.of(new SaveFile(title.group(1), String.join("\n", lines) + "\n"));
        }
        if (!fence.equals("bash")) {
            return List.of();
        }
        return Pattern.compile("\n(?=\\S)")
                .splitAsStream(String.join("\n", lines))
                .filter(command -> !command.isBlank() && !command.startsWith("#"))
                .<Instruction>map(command -> new Command(command.strip()))
                .toList();
    }
}
