vcl 4.1;

backend default {
    .host = "127.0.0.1";
    .port = "6080";
}

sub vcl_recv {
    if (req.url == "/who") {
        return (synth(200, "client.ip=" + client.ip));
    }
}
