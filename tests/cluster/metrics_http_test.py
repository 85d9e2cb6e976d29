"""How the metrics server frames HTTP requests and responses."""

import socket
import time
import urllib.parse

from harness import ClusterTest


class MetricsHttp(ClusterTest):
    NODES = 1
    OPTIONS = (*ClusterTest.OPTIONS, "--metrics", "127.0.0.1")

    def exchange(self, *pieces):
        """Everything that the server sends until it closes the connection."""
        url = urllib.parse.urlsplit(self.cluster.nodes[0].card()["metrics"])
        with socket.create_connection((url.hostname, url.port), timeout=10) as connection:
            for piece in pieces:
                connection.sendall(piece)
                time.sleep(0.02)
            with connection.makefile("rb") as stream:
                return stream.read()

    def test_framing(self):
        """the metrics server handles split, pipelined, oversized, HEAD and HTTP/1.0 requests"""
        self.assertRegex(self.exchange(b"GET /met", b"rics HTTP/1.0\r\n", b"\r\n"), rb"(?s)^HTTP/1.[01] 200 OK\r\n.*\ngavel_up ")
        responses = self.exchange(b"HEAD /metrics HTTP/1.1\r\nHost: x\r\n\r\nPUT /metrics HTTP/1.1\r\nHost: x\r\n\r\nGET /oth",
                                  b"er HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").split(b"HTTP/1.1 ")[1:]
        self.assertEqual([response[:3] for response in responses], [b"200", b"405", b"404"])
        self.assertRegex(responses[0], rb"(?s)Content-Length: [1-9]\d+\r\n(.*\r\n)?\r\n$")
        self.assertNotIn(b"gavel_up", responses[0])
        self.assertIn(b"\r\nAllow: GET, HEAD\r\n", responses[1])
        self.assertRegex(self.exchange(b"\r", b"\nGET /metrics HTTP/1.0\r\n\r\n"), rb"^HTTP/1.[01] 200 OK")
        endless = (b"GET /metrics HTTP/1.1\r\n" + b"X-Field: value\r\n" * 600)[:8192]
        self.assertRegex(self.exchange(endless[:4000], endless[4000:]), rb"^HTTP/1.1 431 ")
