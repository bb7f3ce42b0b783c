package io.aplomb.console;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.aplomb.console.access.Role;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.backend.Platform;
import io.aplomb.console.demo.FakePlatform;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A console on a free port, with one token for each role, named as the role. */
public final class RunningConsole implements Closeable {

    /** Where the API begins. */
    public static final String API = "/api/v1";

    private final Console console;
    private final TokenStore tokens;
    private final Map<Role, String> texts = new EnumMap<>(Role.class);
    private final HttpClient client = HttpClient.newHttpClient();

    private RunningConsole(Path folder, Platform platform) throws IOException {
        this.tokens = new TokenStore(folder);
        for (Role role : Role.values()) {
            texts.put(role, tokens.add(role.word(), role).orElseThrow());
        }
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        Settings settings = new Settings(address, Optional.empty(), folder, List.of());
        this.console = Console.start(settings, platform);
    }

    /** With a platform that does as it is told. */
    public static RunningConsole start(Path folder) throws IOException {
        return start(folder, new FakePlatform(System::currentTimeMillis));
    }

    /** With any. */
    public static RunningConsole start(Path folder, Platform platform) throws IOException {
        return new RunningConsole(folder, platform);
    }

    /** On 127.0.0.1. */
    public int port() {
        return console.address().getPort();
    }

    /** See {@link Console#invitation}. */
    public String invitation() throws IOException {
        return console.invitation().orElseThrow();
    }

    /** Those of this console. */
    public TokenStore tokens() {
        return tokens;
    }

    /** The text of a role's token. */
    public String token(Role role) {
        return java.util.Objects.requireNonNull(texts.get(role));
    }

    /** A request without a token, for more to be added. */
    public HttpRequest.Builder request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path))
                .method(
                        method,
                        body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    }

    /** What is answered to that request. */
    public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** What the API answers to the holder of a role's token; empty for a stranger. */
    public HttpResponse<String> ask(Optional<Role> role, String method, String path, String body)
            throws Exception {
        HttpRequest.Builder request = request(method, API + path, body);
        role.ifPresent(known -> request.header("Authorization", "Bearer " + token(known)));
        return send(request);
    }

    /** What an administrator reads there. */
    public JsonElement read(String path) throws Exception {
        return JsonParser.parseString(ask(Optional.of(Role.ADMIN), "GET", path, "").body());
    }

    @Override
    public void close() {
        client.shutdownNow();
        console.close();
    }
}
