package io.convoy.hooks.subscriptions;

import io.convoy.base.Problem;
import io.convoy.hooks.delivery.ConfiguredReference;
import io.convoy.hooks.delivery.HooksConfig;
import io.convoy.hooks.delivery.HooksConfig.Subscriber;
import io.quarkus.runtime.Startup;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Provides the subscriptions in {@code convoy.hooks.subscribers}. An invalid subscription prevents Convoy from
 * starting.
 */
@Startup
@Singleton
class ConfiguredSubscriptions implements HookSubscriptions {

    private final List<HookSubscription> subscriptions;

    public ConfiguredSubscriptions(HooksConfig config) {
        List<Subscriber> given = config.subscribers();
        subscriptions = IntStream.range(0, given.size())
                .mapToObj(i -> subscription("convoy.hooks.subscribers[" + i + "]", given.get(i)))
                .toList();
    }

    private static HookSubscription subscription(String place, Subscriber given) {
        HookSubscription subscription = new HookSubscription(
                ConfiguredReference.read(place + ".url", given.url()),
                given.events(),
                given.secret().map(secret -> ConfiguredReference.read(place + ".secret", secret)));
        List<Problem> problems = subscription.problems(place);
        if (!problems.isEmpty()) {
            throw new IllegalStateException(
                    problems.stream().map(Problem::toString).collect(Collectors.joining("; ")));
        }
        return subscription;
    }

    @Override
    public List<HookSubscription> standing() {
        return subscriptions;
    }
}
