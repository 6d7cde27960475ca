package io.convoy.inventory.foreign;

import io.convoy.inventory.file.Place;
import io.convoy.inventory.file.Problems;
import java.util.ArrayList;
import java.util.List;

/** One line of an imported text file, with its line number. */
public record Line(Problems problems, int number, String text) {

    /** The estimated memory of a line, excluding its text. */
    private static final int SIZE = 120;

    public static List<Line> of(String text, Problems problems) {
        List<Line> lines = new ArrayList<>();
        text.lines().forEach(line -> {
            problems.take(SIZE + line.length());
            lines.add(new Line(problems, lines.size() + 1, line));
        });
        return lines;
    }

    public Place place() {
        return problems.root(number, 1);
    }
}
