package io.convoy.hooks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.convoy.HostileServer;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.InMemoryDnsResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HookClientTest {

    @Test
    void theConnectionGoesToTheAddressThatTheRouteHasSeenWhateverTheNameMeansToOthers() {
        InMemoryDnsResolver route = new InMemoryDnsResolver();
        route.add("receiver.invalid", InetAddress.getLoopbackAddress());
        try (FakeWebhookReceiver receiver = new FakeWebhookReceiver(message -> FakeWebhookReceiver.Reply.of(200))) {
            String host = "receiver.invalid:" + URI.create(receiver.url()).getPort();

            new HookClient(route, Duration.ofMinutes(1)).send(new HttpPost("http://" + host + "/ok"));

            assertThat(receiver.received()).singleElement().satisfies(message -> assertThat(message.header("Host"))
                    .isEqualTo(host));
        }
    }

    @ParameterizedTest
    @EnumSource(names = "WEB", mode = EnumSource.Mode.EXCLUDE)
    @Timeout(120)
    void noReceiverKeepsItWaiting(HostileServer.Behaviour manner) {
        HookClient client = new HookClient(new RestrictedDnsResolver(List.of(), true), Duration.ofMillis(300));
        try (HostileServer receiver = new HostileServer(manner)) {
            assertThat(client.send(new HttpPost("http://127.0.0.1:" + receiver.port())))
                    .isInstanceOf(HookReply.NoResponse.class);
        }
    }
}
