package io.convoy.audit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the audit entries that follow from one decision: from an approval to its run and the run's end, from a wave's
 * start to its clusters, or from a hold to its removal.
 *
 * <ol>
 * <li>The unique identifiers in the entry's details are extracted: run ids, permit ids and plan digests.
 * <li>Later entries that mention one of them are consequences. The ids in those entries are followed once more.
 * <li>A wave or hold is followed until the next entry about the same subject.
 * </ol>
 */
@ApplicationScoped
public class AuditThread {

    private static final Pattern UNIQUE =
            Pattern.compile("sha256:[0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");

    private static final int MOST_NAMES = 20;

    private final AuditStore table;

    AuditThread(AuditStore table) {
        this.table = table;
    }

    /**
     * Returns an entry followed by its consequences.
     *
     * @param limit the maximum number of entries
     * @return an empty list if there is no entry with this sequence number
     */
    @Transactional
    public List<AuditEntry> from(long sequence, int limit) {
        Optional<AuditEntry> first = table.list(sequence - 1, 1).stream()
                .filter(entry -> entry.sequence() == sequence)
                .findFirst();
        return first.map(entry -> followed(entry, limit)).orElse(List.of());
    }

    private List<AuditEntry> followed(AuditEntry first, int limit) {
        TreeMap<Long, AuditEntry> found = new TreeMap<>();
        found.put(first.sequence(), first);
        Set<String> names = names(first);
        Set<String> known = new LinkedHashSet<>(names);
        for (int round = 0; round < 2 && !names.isEmpty(); round++) {
            List<AuditEntry> later = table.naming(List.copyOf(names), first.sequence(), limit);
            later.forEach(entry -> found.put(entry.sequence(), entry));
            names = next(later, known);
        }
        if (!isOfOneCluster(first)) {
            untilNextWord(first, limit).forEach(entry -> found.put(entry.sequence(), entry));
        }
        return found.values().stream().limit(limit).toList();
    }

    private static boolean isOfOneCluster(AuditEntry entry) {
        String act = entry.act().act();
        return !act.startsWith("wave.") && !act.startsWith("hold.") && !act.startsWith("program.");
    }

    private List<AuditEntry> untilNextWord(AuditEntry first, int limit) {
        List<AuditEntry> next = table.listAbout(first.act().subject(), first.sequence(), 1);
        List<AuditEntry> found = new ArrayList<>(next);
        if (first.act().act().startsWith("wave.")) {
            String wave = "\"wave\":\"" + first.act().subject() + "\"";
            long end = next.isEmpty() ? Long.MAX_VALUE : next.get(0).sequence();
            table.naming(List.of(wave), first.sequence(), limit).stream()
                    .filter(entry -> entry.sequence() < end)
                    .forEach(found::add);
        }
        return found;
    }

    private static Set<String> next(List<AuditEntry> later, Set<String> known) {
        Set<String> names = new LinkedHashSet<>();
        for (AuditEntry entry : later) {
            for (String name : names(entry)) {
                if (!name.startsWith("sha256:") && names.size() < MOST_NAMES && known.add(name)) {
                    names.add(name);
                }
            }
        }
        return names;
    }

    private static Set<String> names(AuditEntry entry) {
        Set<String> names = new LinkedHashSet<>();
        Matcher unique = UNIQUE.matcher(entry.act().details());
        while (unique.find() && names.size() < MOST_NAMES) {
            names.add(unique.group());
        }
        return names;
    }
}
