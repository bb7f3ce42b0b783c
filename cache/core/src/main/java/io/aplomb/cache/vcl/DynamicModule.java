package io.aplomb.cache.vcl;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The module {@code dynamic}, for names that are known when the program is loaded. The balancer
 * follows their addresses, as it does for any backend with a name.
 */
final class DynamicModule {
    static final Library LIBRARY =
            new Library()
                    .objects(
                            "director(STRING port=\"http\", [STRING host_header], [PROBE probe], DURATION connect_timeout=-1, DURATION first_byte_timeout=-1, DURATION between_bytes_timeout=-1, INT max_connections=0, INT proxy_header=0, [DURATION ttl])",
                            (_, a) -> new Template(a),
                            new Library()
                                    .fixed(
                                            "BACKEND backend(STRING host, [STRING port])",
                                            (task, a) ->
                                                    a.receiver(Template.class)
                                                            .backend(task, a.text(0), a.text(1))))
                    .unsupported("resolver");

    private DynamicModule() {}

    /** The arguments of a director, and the backends made from them. */
    private static final class Template {
        private final Arguments settings;
        private final Map<String, Backend> backends = new ConcurrentHashMap<>();

        Template(Arguments settings) {
            this.settings = settings;
        }

        @Nullable Backend backend(Task task, String host, String service) {
            String key = host + ":" + (service.isEmpty() ? settings.text(0) : service);
            if (task.contextOrNull() == null && !backends.containsKey(key)) {
                int port = Ip.port(key.substring(host.length() + 1));
                if (port <= 0 || !Attributes.isHost(host)) {
                    throw new VclFailure("dynamic: '" + key + "' is not a host and a port");
                }
                backends.put(key, task.program.addBackend(spec(host, port)));
            }
            return backends.get(key);
        }

        private BackendSpec spec(String host, int port) {
            return new BackendSpec(
                    settings.receiver(String.class) + "(" + host + ")",
                    host,
                    port,
                    settings.given(1) ? settings.text(1) : host,
                    new BackendSpec.Timeouts(timeoutMs(3), timeoutMs(4), timeoutMs(5)),
                    Math.clamp(settings.integer(6), 0, Integer.MAX_VALUE),
                    Math.clamp(settings.integer(7), 0, 2),
                    (BackendSpec.Probe) settings.nullable(2));
        }

        private long timeoutMs(int index) {
            return settings.real(index) <= 0 ? -1 : Math.round(settings.real(index) * 1000);
        }
    }
}
