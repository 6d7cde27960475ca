package io.convoy.program.rules.document;

import io.convoy.common.base.Digest;
import io.convoy.program.rules.model.ImportedCalendar;
import io.convoy.program.rules.model.Program;
import io.convoy.program.rules.windows.Window;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of the program that has its own command: the deadline, one cluster's cutover date, or one imported calendar.
 *
 * @param key identifies the entry, whatever its value
 * @param content a program that has only this entry
 */
public record ProgramEntry(String key, Program content) {

    static List<ProgramEntry> listIn(Program program) {
        List<ProgramEntry> entries = new ArrayList<>();
        if (program.deadline().isPresent()) {
            entries.add(new ProgramEntry("deadline", Program.EMPTY.withDeadline(program.deadline())));
        }
        program.cutovers()
                .forEach(cutover -> entries.add(
                        new ProgramEntry("cutover " + cutover.cluster(), Program.EMPTY.withCutover(cutover))));
        Stream.concat(
                        program.windows().stream().map(Window::calendar),
                        program.freezes().stream().map(ImportedCalendar::findCalendar))
                .flatMap(Optional::stream)
                .distinct()
                .forEach(name -> entries.add(new ProgramEntry("calendar " + name, program.extractCalendar(name))));
        return entries;
    }

    /** Returns a new set with the digest of each entry's value. */
    public static Set<String> listDigests(Program program) {
        return listIn(program).stream().map(ProgramEntry::digest).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Reads digests that are separated by spaces. */
    public static Set<String> parseDigests(String text) {
        return Pattern.compile("\\S+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    String digest() {
        return Digest.of(ProgramSerializer.toJson(content)).brief();
    }

    Program addTo(Program program) {
        return program.withDeadline(program.deadline().or(content::deadline))
                .withCutovers(concat(program.cutovers(), content.cutovers()))
                .withWindowsAndFreezes(
                        concat(program.windows(), content.windows()), concat(program.freezes(), content.freezes()));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
