package io.convoy.api.audit;

import io.convoy.audit.UnreadableRowRegistry;
import io.convoy.audit.Unreadable;
import io.convoy.identity.tokens.TokenHolders;
import jakarta.inject.Singleton;
import java.util.List;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/**
 * Reports unreadable database rows in the readiness check. If the server requires tokens, only their number is shown;
 * otherwise each row is named. Unreadable rows leave the check up, because all other work continues.
 */
@Readiness
@Singleton
class SetAsideHealth implements HealthCheck {

    private final UnreadableRowRegistry setAside;
    private final TokenHolders holders;

    SetAsideHealth(UnreadableRowRegistry setAside, TokenHolders holders) {
        this.setAside = setAside;
        this.holders = holders;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder answer =
                HealthCheckResponse.named("Set aside").up();
        try {
            List<Unreadable> all = setAside.listUnreadableRows();
            if (holders.isTokenRequired()) {
                answer.withData("count", all.size());
            } else {
                all.forEach(one -> answer.withData(one.kind() + " " + one.name(), one.reason()));
            }
        } catch (RuntimeException e) {
            // The failure is not logged here, because other components report an unavailable database.
            return HealthCheckResponse.named("Set aside").down().build();
        }
        return answer.build();
    }
}
