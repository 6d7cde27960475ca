package io.convoy.program.rules.windows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The times at which a cluster may be worked on: during any of its maintenance windows, or always if it has none, but
 * never during one of its change freezes.
 * <p>Copy windows count only in {@link #forCopies()}. Searches reach {@value #HORIZON_DAYS} days ahead. The allowed periods are computed on demand and cached.
 */
public final class OpenTimes {

    /** The instance for a cluster without maintenance windows or change freezes, which may be worked on at any time. */
    public static final OpenTimes ALWAYS = new OpenTimes(List.of(), List.of());

    private static final int HORIZON_DAYS = 400;
    private static final long HORIZON_SECONDS = Duration.ofDays(HORIZON_DAYS).toSeconds();
    /**
     * How far back to search for a maintenance window that opened earlier and is still open. No single opening of a
     * window lasts longer.
     */
    private static final Duration LOOKBACK = Duration.ofDays(9);

    private final List<Window> windows;
    private final List<Span> freezes;
    private final boolean hasWindows;
    private final Optional<OpenTimes> withCopyWindows;
    private final WorkingDays workingDays;
    private final AverageThrottle averageThrottle;
    private volatile CachedSpans cache;

    /** The periods in which work is allowed, computed for the range from {@code since} to {@code until}. */
    private record CachedSpans(Instant since, Instant until, List<Span> openSpans) {

        boolean coversHorizonFrom(Instant now) {
            return !now.isBefore(since) && now.getEpochSecond() + HORIZON_SECONDS < until.getEpochSecond();
        }
    }

    OpenTimes(List<Window> windows, List<ChangeFreeze> freezes) {
        this(windows, freezes, false);
    }

    private OpenTimes(List<Window> windows, List<ChangeFreeze> freezes, boolean isForCopies) {
        this.windows = windows.stream()
                .filter(window -> isForCopies || window.allowsAllWork())
                .toList();
        hasWindows = !windows.isEmpty();
        workingDays = WorkingDays.of(this.windows);
        averageThrottle = AverageThrottle.of(this.windows);
        withCopyWindows = this.windows.size() == windows.size()
                ? Optional.empty()
                : Optional.of(new OpenTimes(windows, freezes, true));
        this.freezes = freezes.stream()
                .map(ChangeFreeze::span)
                .sorted(Comparator.comparing(Span::from))
                .toList();
        cache = windows.isEmpty()
                ? new CachedSpans(
                        Instant.MIN, Instant.MAX, subtractFreezes(List.of(new Span(Instant.MIN, Instant.MAX))))
                : new CachedSpans(Instant.MAX, Instant.MIN, List.of());
    }

    /**
     * Returns the end of the current period in which the cluster may be worked on, which is {@link Instant#MAX} if that
     * period never ends. The result is empty if work is not allowed now.
     */
    public Optional<Instant> closesAt(Instant now) {
        List<Span> spans = openSpans(now);
        int index = indexOfFirstUnfinished(now, spans);
        return index < spans.size() && spans.get(index).contains(now)
                ? Optional.of(spans.get(index).to())
                : Optional.empty();
    }

    /**
     * Returns the earliest instant, starting now, from which the cluster may be worked on without a break for the given
     * length of time. The result is empty if the search, which reaches {@code HORIZON_DAYS} days ahead, finds none.
     */
    public Optional<Instant> findNextOpening(Duration length, Instant now) {
        List<Span> spans = openSpans(now);
        for (int index = indexOfFirstUnfinished(now, spans); index < spans.size(); index++) {
            Span span = spans.get(index);
            Instant from = laterOf(span.from(), now);
            if (fits(from, length, span.to())) {
                return Optional.of(from);
            }
        }
        return Optional.empty();
    }

    /** Returns whether the cluster may be worked on from now on, without a break, for the given length of time. */
    public boolean isOpenFor(Duration length, Instant now) {
        if (isAlways()) {
            return true;
        }
        Optional<Instant> end = closesAt(now);
        return end.isPresent() && fits(now, length, end.get());
    }

    private static boolean fits(Instant from, Duration length, Instant end) {
        return length.isZero()
                || end.equals(Instant.MAX)
                || !from.plusSeconds(length.getSeconds())
                        .plusNanos(length.getNano())
                        .isAfter(end);
    }

    /** Returns for how long work is allowed between two instants that are at most {@value #HORIZON_DAYS} days apart. */
    public Duration measure(Instant from, Instant to) {
        List<Span> spans = openSpans(from);
        Duration open = Duration.ZERO;
        for (int index = indexOfFirstUnfinished(from, spans);
                index < spans.size() && spans.get(index).from().isBefore(to);
                index++) {
            open = open.plus(Duration.between(
                    laterOf(spans.get(index).from(), from),
                    earlierOf(spans.get(index).to(), to)));
        }
        return open;
    }

    public WorkingDays workingDays() {
        return workingDays;
    }

    public AverageThrottle averageThrottle() {
        return averageThrottle;
    }

    public boolean isAlways() {
        return !hasWindows && freezes.isEmpty();
    }

    /** Returns the times at which the cluster's data may be copied and checked. */
    public OpenTimes forCopies() {
        return withCopyWindows.orElse(this);
    }

    public boolean excludesCopyWindows() {
        return withCopyWindows.isPresent();
    }

    /** Returns the index of the first span that has not ended, by binary search. */
    private static int indexOfFirstUnfinished(Instant now, List<Span> spans) {
        int low = 0;
        int high = spans.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (spans.get(middle).to().isAfter(now)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private List<Span> openSpans(Instant now) {
        CachedSpans cached = cache;
        if (cached.coversHorizonFrom(now)) {
            return cached.openSpans();
        }
        Instant since = earlierOf(cached.since(), now);
        Instant until = laterOf(cached.until(), now.plus(Duration.ofDays(2 * HORIZON_DAYS)));
        CachedSpans extended =
                new CachedSpans(since, until, subtractFreezes(mergeWindowOpenings(since.minus(LOOKBACK), until)));
        cache = extended;
        return extended.openSpans();
    }

    private List<Span> mergeWindowOpenings(Instant since, Instant until) {
        List<Span> openings = new ArrayList<>();
        windows.forEach(window -> openings.addAll(window.openingsBetween(since, until)));
        openings.sort(Comparator.comparing(Span::from));
        List<Span> merged = new ArrayList<>();
        for (Span span : openings) {
            int lastIndex = merged.size() - 1;
            if (lastIndex >= 0 && !span.from().isAfter(merged.get(lastIndex).to())) {
                Span previous = merged.remove(lastIndex);
                Instant to = span.to().isAfter(previous.to()) ? span.to() : previous.to();
                merged.add(new Span(previous.from(), to));
            } else {
                merged.add(span);
            }
        }
        return merged;
    }

    private List<Span> subtractFreezes(List<Span> openSpans) {
        List<Span> remaining = openSpans;
        for (Span freeze : freezes) {
            remaining = remaining.stream()
                    .flatMap(span -> java.util.stream.Stream.of(
                            new Span(span.from(), earlierOf(span.to(), freeze.from())),
                            new Span(laterOf(span.from(), freeze.to()), span.to())))
                    .filter(span -> !span.isEmpty())
                    .toList();
        }
        return remaining;
    }

    private static Instant earlierOf(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    private static Instant laterOf(Instant first, Instant second) {
        return first.isAfter(second) ? first : second;
    }
}
