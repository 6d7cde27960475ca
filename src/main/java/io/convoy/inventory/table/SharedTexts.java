package io.convoy.inventory.table;

import io.convoy.inventory.file.Problems;
import java.util.ArrayList;
import java.util.List;
import javax.xml.stream.XMLStreamReader;

/** The shared strings of a workbook, to which its cells refer by index. */
final class SharedTexts implements XmlFile.Reader {

    /** The estimated memory of a string, excluding its characters. */
    private static final int TEXT = 60;

    private final Problems problems;
    private final List<String> texts = new ArrayList<>();
    private final StringBuilder current = new StringBuilder();
    private boolean inText;
    private boolean inReading;

    SharedTexts(Problems problems) {
        this.problems = problems;
    }

    @Override
    public void start(String element, XMLStreamReader reader) {
        switch (element) {
            case "si" -> current.setLength(0);
            case "t" -> inText = true;
            // A phonetic guide for the preceding text, used in Japanese workbooks.
            case "rPh" -> inReading = true;
            default -> {}
        }
    }

    @Override
    public void end(String element) {
        switch (element) {
            case "si" -> {
                problems.take(TEXT + current.length());
                texts.add(current.toString());
            }
            case "t" -> inText = false;
            case "rPh" -> inReading = false;
            default -> {}
        }
    }

    @Override
    public void text(String text) {
        if (inText && !inReading) {
            current.append(text);
        }
    }

    String get(String number) {
        int index = number.matches("\\d{1,9}") ? Integer.parseInt(number) : -1;
        return index >= 0 && index < texts.size() ? texts.get(index) : "";
    }
}
