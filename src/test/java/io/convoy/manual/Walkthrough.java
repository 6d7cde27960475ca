package io.convoy.manual;

import io.convoy.manual.ManualPage.Command;
import io.convoy.manual.ManualPage.Instruction;
import io.convoy.manual.ManualPage.SaveFile;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Carries out a page's instructions in their order. The test may act between two of them, but cannot leave one out. */
final class Walkthrough {

    private final OperatorShell shell;
    private final Deque<Instruction> remaining;

    Walkthrough(OperatorShell shell, List<Instruction> instructions) {
        this.shell = shell;
        this.remaining = new ArrayDeque<>(instructions);
    }

    /** Carries out everything before the next instruction whose label starts with the prefix. */
    void runUpTo(String prefix) {
        if (remaining.stream().noneMatch(instruction -> instruction.label().startsWith(prefix))) {
            throw new AssertionError("No remaining instruction starts with '" + prefix + "': " + remainingLabels());
        }
        while (!remaining.element().label().startsWith(prefix)) {
            runNext(0);
        }
    }

    /** Carries out everything up to and including the next instruction with the prefix, and returns the output of that one. */
    String runThrough(String prefix) {
        return runThrough(prefix, 0);
    }

    /** Works like {@link #runThrough(String)}, for a command for which the page announces an exit code other than 0. */
    String runThrough(String prefix, int exitCode) {
        runUpTo(prefix);
        return runNext(exitCode);
    }

    void runToEnd() {
        while (!remaining.isEmpty()) {
            runNext(0);
        }
    }

    List<String> remainingLabels() {
        return remaining.stream().map(Instruction::label).toList();
    }

    private String runNext(int exitCode) {
        Instruction next = remaining.remove();
        if (next instanceof SaveFile file) {
            shell.saveFile(shell.localize(file.path()), shell.localize(file.content()));
            return "";
        }
        return shell.run(shell.localize(((Command) next).script()), exitCode);
    }
}
