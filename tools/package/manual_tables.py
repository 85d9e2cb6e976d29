"""manual_tables.py BIN: rewrites the manual's tables of filters and settings. `make generate` runs it."""

import json
import pathlib
import re
import sys
from typing import Iterable, Sequence

from from_help import output

ROOT = pathlib.Path(__file__).resolve().parents[2]
BEGIN = "<!-- make generate writes everything from here to the end marker. -->\n"
END = "<!-- End of the generated part. -->\n"

# In house.toml, one comment can cover several settings, or continue the previous comment. A table's row must stand alone.
SETTING_MEANINGS = {
    "site.authority": 'The ACME directory that issues the certificates, or "internal" for Caddy\'s private authority.',
    "site.certificates": "The folder for Caddy's certificates. Machines that share it share their certificates.",
    "site.https-port": "Caddy's port for HTTPS.",
    "site.http-port": "Caddy's port for HTTP, which only redirects.",
    "site.certificate": "Your own certificate chain, instead of a domain. A renewed certificate needs no restart.",
    "site.certificate-key": "The private key of your own certificate.",
    "mail.from": "The sender's address.",
    "mail.user": "The user name for the SMTP server.",
    "mail.password": "The password for the SMTP server.",
    "payment.webhook-secret": "The secret with which Stripe signs its webhooks.",
    "files.region": "The bucket's region.",
    "files.access-key": "The bucket's access key.",
    "files.secret-key": "The bucket's secret key.",
    "files.former-access-key": "The old bucket's access key, while the files move to another provider.",
    "files.former-secret-key": "The old bucket's secret key.",
    "backups.every": 'Take a backup at this interval, or never with "0". A new house sets it to one hour.',
    "backups.folder": "Keep the backups in this folder.",
    "machine.address": "The address at which the other machines reach this one.",
    "machine.port": "The first of this machine's 13 TCP ports.",
    "machine.restic-repository": "Copy each backup off site, to this restic repository.",
    "machine.restic-password": "The repository's password.",
    "machine.restic-environment": "Environment variables for restic, such as the keys of its bucket.",
    "machine.backup-command": "Run this shell command as the node's user after each backup.",
    "machine.backup-command-timeout": "Stop the backup command, or restic, after this time.",
    "users.node": "The user of the node, the agent and the payment service. See [Processes](#processes).",
    "users.web": "The user of the web server.",
    "users.mail": "The user of gavel-mail.",
    "users.caddy": "The user of Caddy.",
}


def code(text: str) -> str:
    return f"`{text}`" if text else ""


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    lines = [header, ["---"] * len(header), *rows]
    return "".join("| " + " | ".join(cell.replace("|", r"\|") for cell in line) + " |\n" for line in lines)


def filter_table(program: pathlib.Path) -> str:
    passage = output(program, "--help").split("\nA filter is ")[1].split("\n\n")[0]
    entries = re.findall(r"(?m)^  (\w+(?:, \w+)*) +(.*(?:\n   .*)*)", passage)
    return table(["Key", "Value"], ((", ".join(map(code, keys.split(", "))), " ".join(value.split())) for keys, value in entries))


def setting_table(source: str) -> str:
    """Reads kSettings in the source, because a written house.toml does not distinguish defaults from examples."""
    settings = source.split("kSettings = ")[1].split("\n});")[0]
    literal = r'"(?:\\.|[^"\\])*"'
    entries = re.findall(rf'\{{"([\w.-]+)",\s*Type::\w+,\s*((?:{literal}\s*)+),\s*({literal})(,\s*true)?\}}', settings)
    if len(entries) != settings.count("Type::"):
        raise ValueError("cannot parse an entry of kSettings. Write its name, comment and example as string literals")
    rows = []
    for name, comment, example, is_default in entries:
        meaning = SETTING_MEANINGS.get(name) or "".join(map(json.loads, re.findall(literal, comment))).replace("\n# ", " ")
        if not meaning:
            raise ValueError(f"{name} has no comment of its own. Describe it in SETTING_MEANINGS")
        rows.append([code(name), code(json.loads(example)) if is_default else "", meaning])
    return table(["Setting", "Default", "Purpose"], rows)


def with_generated_part(text: str, part: str) -> str:
    return f"{text[:text.index(BEGIN)]}{BEGIN}\n{part}\n{text[text.index(END):]}"


def current_pages(programs: pathlib.Path) -> dict[pathlib.Path, str]:
    """Returns the text that each page with a generated part should have."""
    folder = ROOT / "tools/docs/reference"
    parts = {folder / "sniffer.md": filter_table(programs / "gavel-sniff"),
             folder / "serve.md": setting_table((ROOT / "client/house/serve/config.cpp").read_text())}
    return {page: with_generated_part(page.read_text(), part) for page, part in parts.items()}


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    for path, current in current_pages(pathlib.Path(sys.argv[1]).resolve()).items():
        path.write_text(current)
