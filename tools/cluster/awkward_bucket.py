"""An S3 bucket in memory that does what AWS may do and SeaweedFS never does. It checks no signatures."""

import http.server
import threading
import time
import urllib.parse

REGION = "eu-central-1"
TOKEN = "next/page+=="


class AwkwardBucket(http.server.ThreadingHTTPServer):
    """It insists on its region, begins each listing with an empty page, and is busy for a second at the first file."""

    request_queue_size = 64  # A node opens many connections at once.

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}/photos"
        self.objects: dict[str, bytes] = {}
        self.refusals: list[float] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def page(self, query: dict[str, str]) -> str:
        if not query.get("continuation-token", "").startswith(TOKEN):
            return f"<IsTruncated>true</IsTruncated><NextContinuationToken>{TOKEN}{query.get('start-after', '')}</NextContinuationToken>"
        after = query["continuation-token"].removeprefix(TOKEN)
        return "".join(f"<Contents><Key>{key}</Key><Size>{len(data)}</Size><LastModified>2026-01-01T00:00:00Z</LastModified></Contents>"
                       for key, data in sorted(self.objects.copy().items()) if key.startswith(query.get("prefix", "")) and key > after)

    def respond(self, method: str, target: str, authorization: str, body: bytes) -> tuple[int, bytes]:
        path, _, query = target.partition("?")
        key = path.removeprefix("/photos/")
        if f"/{REGION}/" not in authorization:
            return 400, f"<Error><Code>AuthorizationHeaderMalformed</Code><Region>{REGION}</Region></Error>".encode()
        if query:
            return 200, f"<ListBucketResult>{self.page(dict(urllib.parse.parse_qsl(query)))}</ListBucketResult>".encode()
        if method == "GET":
            return (200, self.objects[key]) if key in self.objects else (404, b"")
        if key.startswith("files/") and (not self.refusals or time.monotonic() < self.refusals[0] + 1):
            self.refusals.append(time.monotonic())
            return 503, b"<Error><Code>SlowDown</Code></Error>"
        if method == "PUT":
            self.objects[key] = body
        else:
            self.objects.pop(key, None)
        return 200, b""


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: AwkwardBucket

    def do_GET(self) -> None:
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        status, body = self.server.respond(self.command, self.path, self.headers["Authorization"], sent)
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_PUT = do_DELETE = do_GET

    def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
        pass
