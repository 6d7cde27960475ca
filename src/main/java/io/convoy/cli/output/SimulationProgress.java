package io.convoy.cli.output;

import java.io.PrintWriter;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;

/** The progress bar for a batch of program simulations. It is drawn only on an interactive terminal. */
public final class SimulationProgress {

    private static final int STEPS = 50;

    private final PrintWriter out;
    private final int all;
    private final boolean draws = Terminal.isInteractive();
    private final AtomicInteger done = new AtomicInteger();

    public SimulationProgress(PrintWriter out, int all) {
        this.out = out;
        this.all = all;
    }

    public void one() {
        int now = done.incrementAndGet();
        if (draws && now % Math.max(1, all / STEPS) == 0) {
            draw(now);
        }
    }

    private synchronized void draw(int now) {
        out.print("\r" + ProgressBoard.bar(OptionalDouble.of((double) now / all)) + "  " + all + " simulated programs");
        out.flush();
    }

    public void finish() {
        if (draws) {
            out.print("\r\u001b[K");
        }
    }
}
