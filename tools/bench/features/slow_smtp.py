"""An SMTP server on loopback that delays each reply, as a provider's does, and keeps only the recipients."""

import socketserver
import threading
import time

REPLY_SECONDS = 0.03


class Session(socketserver.StreamRequestHandler):
    server: "SlowSmtp"
    disable_nagle_algorithm = True

    def reply(self, text: str) -> None:
        time.sleep(REPLY_SECONDS)
        self.server.replies.append(text)
        self.wfile.write(f"{text}\r\n".encode())

    def handle(self) -> None:
        self.server.sessions.append(self)
        self.reply("220 localhost")
        recipient = b""
        for line in self.rfile:
            verb = line[:4].upper()
            if verb == b"RCPT":
                recipient = line
            elif verb == b"DATA":
                self.reply("354 Send it")
                if b".\r\n" not in self.rfile:  # This reads the message.
                    return
                self.server.recipients.append(recipient)
            self.reply("221 Bye" if verb == b"QUIT" else "250 OK")


class SlowSmtp(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Session)
        self.url = f"smtp://127.0.0.1:{self.server_address[1]}"
        self.sessions: list[Session] = []
        self.replies: list[str] = []
        self.recipients: list[bytes] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def server_close(self) -> None:
        self.shutdown()
        super().server_close()
