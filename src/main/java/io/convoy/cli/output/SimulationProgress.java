package io.convoy.cli.output;

import java.io.PrintWriter;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;

/** The progress bar for a batch of simulations of a fleet's migration. It is drawn only on an interactive terminal. */
public final class SimulationProgress {

    private static final int REDRAW_COUNT = 50;

    private final PrintWriter out;
    private final int total;
    private final boolean interactive = Terminal.isInteractive();
    private final AtomicInteger completed = new AtomicInteger();

    public SimulationProgress(PrintWriter out, int total) {
        this.out = out;
        this.total = total;
    }

    public void increment() {
        int completedCount = completed.incrementAndGet();
        if (interactive && completedCount % Math.max(1, total / REDRAW_COUNT) == 0) {
            draw(completedCount);
        }
    }

    private synchronized void draw(int completedCount) {
        out.print("\r" + ProgressBoard.formatBar(OptionalDouble.of((double) completedCount / total)) + "  " + total
                + " simulated programs");
        out.flush();
    }

    public void finish() {
        if (interactive) {
            out.print("\r\u001b[K");
        }
    }
}
