vcl 4.1;

backend default {
    .host = "127.0.0.1";
    .port = "6080";
}

sub vcl_deliver {
    set resp.http.X-Program = "own";
}
