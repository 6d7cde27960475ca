package io.convoy.wave.timeline;

import io.convoy.program.decide.LimitUse;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Query;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Stores hourly samples of the program's expected end and limit usage for the last week. */
@ApplicationScoped
public class Trends {

    public static final Duration KEPT = Duration.ofDays(7);

    private static final String NOTE_END =
            "insert into program_end (hour, likely) values (?1, ?2) on conflict do nothing";
    private static final String NOTE_USE = """
            insert into limit_use as known (hour, name, used, most) values (?1, ?2, ?3, ?4)
            on conflict (hour, name) do update set used = greatest(known.used, excluded.used), most = excluded.most
            """;

    private final EntityManager database;

    Trends(EntityManager database) {
        this.database = database;
    }

    /** The program's median expected end, as forecast in the given hour. */
    public record EndSample(Instant hour, Instant likely) {}

    /**
     * The highest observed usage of a limit in one hour. Hours without usage have no sample.
     *
     * @param most the limit's maximum
     */
    public record LimitSample(Instant hour, String limit, long used, long most) {}

    /** Records a sample and deletes expired ones. It is safe to repeat, also from several instances. */
    @Transactional
    void note(Instant now, Optional<Instant> end, List<LimitUse> limits) {
        Instant hour = now.truncatedTo(ChronoUnit.HOURS);
        end.ifPresent(likely -> change(NOTE_END, hour, likely));
        limits.stream()
                .filter(use -> use.used() > 0)
                .forEach(use -> change(NOTE_USE, hour, use.limit(), use.used(), use.most()));
        change("delete from program_end where hour < ?1", hour.minus(KEPT));
        change("delete from limit_use where hour < ?1", hour.minus(KEPT));
    }

    /** Returns the samples of the expected end, oldest first. */
    @Transactional
    public List<EndSample> ends() {
        return read("select hour, likely from program_end order by hour", EndSample.class);
    }

    /** Returns the samples of limit usage, oldest first. */
    @Transactional
    public List<LimitSample> limits() {
        return read("select hour, name, used, most from limit_use order by hour, name", LimitSample.class);
    }

    private <T> List<T> read(String sql, Class<T> type) {
        return database.unwrap(Session.class).createNativeQuery(sql, type).getResultList();
    }

    private void change(String sql, Object... values) {
        Query query = database.createNativeQuery(sql);
        for (int place = 0; place < values.length; place++) {
            query.setParameter(place + 1, values[place]);
        }
        query.executeUpdate();
    }
}
