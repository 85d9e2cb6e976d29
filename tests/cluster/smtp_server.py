"""An SMTP server on loopback for tests. Run it with Debian's interpreter, /usr/bin/python3, which has aiosmtpd.

It prints its port on the first line. For each message that it accepts, it writes DIRECTORY/N.eml and then DIRECTORY/N.json
with the keys to, subject, message_id, text, html, links, attachments, headers and ehlo. N continues after a restart.

While DIRECTORY/responses.json exists, it maps addresses to refusals, such as {"ann@example.org": "550 No such user"}. The value
"hang" stores the message and never responds, as if the connection had broken, and "slow" responds after two seconds.
The key "DATA" refuses the content of every message. The server offers Kerberos too, which always fails.
"""

import argparse
import asyncio
import base64
import email
import email.policy
import json
import pathlib
import re
import ssl
from typing import Any

from aiosmtpd.smtp import SMTP, AuthResult  # type: ignore[import]
from live_files import write_atomically


def summary_of(content: bytes, recipient: str) -> dict[str, Any]:
    message: Any = email.message_from_bytes(content, policy=email.policy.default)
    text = message.get_body(("plain",)).get_content().replace("\r\n", "\n")
    files = [{"name": part.get_filename(), "type": part.get_content_type(), "base64": base64.b64encode(part.get_content()).decode()}
             for part in message.iter_attachments()]
    return {"to": recipient, "subject": str(message["subject"]), "message_id": str(message["message-id"]), "text": text,
            "html": message.get_body(("html",)).get_content(), "links": re.findall(r"https?://\S+", text), "attachments": files,
            "headers": {name.lower(): str(value) for name, value in message.items()},
            "defects": [str(defect) for part in message.walk() for defect in part.defects]}


class Mailbox:
    def __init__(self, directory: pathlib.Path) -> None:
        self.directory = directory

    def response_to(self, address: str) -> str | None:
        file = self.directory / "responses.json"
        return json.loads(file.read_text()).get(address) if file.exists() else None

    async def auth_GSSAPI(self, _server: Any, _arguments: Any) -> Any:
        return AuthResult(success=False, handled=False)

    async def handle_MAIL(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        if response := self.response_to(address):
            return response
        envelope.mail_from = address
        return "250 OK"

    async def handle_RCPT(self, _server: Any, _session: Any, envelope: Any, address: str, _options: Any) -> str:
        response = self.response_to(address)
        if response not in (None, "hang", "slow"):
            return str(response)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, _server: Any, session: Any, envelope: Any) -> str:
        if refusal := self.response_to("DATA"):
            return refusal
        recipient = envelope.rcpt_tos[0]
        delay = {"hang": 3600, "slow": 2}.get(self.response_to(recipient) or "", 0)
        stem = self.directory / str(len(list(self.directory.glob("*.eml"))) + 1)
        stem.with_suffix(".eml").write_bytes(envelope.content)
        write_atomically(stem.with_suffix(".json"), json.dumps(summary_of(envelope.content, recipient) | {"ehlo": session.host_name}))
        await asyncio.sleep(delay)
        return "250 OK"


async def serve(options: argparse.Namespace) -> None:
    settings: dict[str, Any] = {"hostname": "localhost", "enable_SMTPUTF8": True}
    if options.certificate:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(options.certificate)
        settings.update(tls_context=context, require_starttls=True)
    if options.login:
        def authenticate(_server: Any, _session: Any, _envelope: Any, _mechanism: str, given: Any) -> Any:
            return AuthResult(success=given.login + b":" + given.password == options.login.encode(), handled=False)
        settings.update(auth_required=True, authenticator=authenticate)
    options.directory.mkdir(parents=True, exist_ok=True)
    mailbox = Mailbox(options.directory)
    server = await asyncio.get_running_loop().create_server(lambda: SMTP(mailbox, **settings), "127.0.0.1", options.port)
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=pathlib.Path)
    parser.add_argument("--port", type=int, default=0, help="listen on this port (default: a free one)")
    parser.add_argument("--certificate", help="require STARTTLS, with the key and certificate in this PEM file")
    parser.add_argument("--login", metavar="USER:PASSWORD", help="require this login")
    asyncio.run(serve(parser.parse_args()))
