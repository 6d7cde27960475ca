package io.convoy.audit;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.transaction.Transactional;
import java.util.List;
import org.jboss.logging.Logger;

/** Collects the database rows that currently cannot be read, and logs each of them once. */
@ApplicationScoped
public class SetAside {

    private static final Logger LOG = Logger.getLogger(SetAside.class);

    private final Instance<UnreadableRows> tables;
    private volatile List<Unreadable> told = List.of();

    SetAside(@Any Instance<UnreadableRows> tables) {
        this.tables = tables;
    }

    @Transactional
    public List<Unreadable> all() {
        List<Unreadable> all =
                tables.stream().flatMap(rows -> rows.unreadable().stream()).toList();
        List<Unreadable> before = told;
        told = all;
        all.stream()
                .filter(one -> !before.contains(one))
                .forEach(one ->
                        LOG.errorf("Convoy cannot read this and ignores it: %s. Everything else continues", one));
        return all;
    }
}
