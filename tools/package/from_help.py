"""from_help.py PROGRAM SHARE: writes its man pages and completions below the directory SHARE, from what --help says."""

import functools
import pathlib
import re
import subprocess
import sys
from typing import Iterator, NamedTuple

# Those that know the cluster's names write their own.
OWN_COMPLETION = {("gavel", shell): ["completion", shell] for shell in ("bash", "zsh", "fish")}
OWN_COMPLETION["gavel-sniff", "bash"] = ["--completion", "bash"]
COMPLETION_FILES = {"bash": "bash-completion/completions/{}", "zsh": "zsh/vendor-completions/_{}",
                    "fish": "fish/vendor_completions.d/{}.fish"}


class Help(NamedTuple):
    words: list[str]  # gavel sale add
    about: str
    usage: str
    lists: dict[str, list[tuple[str, str]]]  # by heading: what is typed, and what it means
    footer: str

    def section(self) -> int:
        """gavel-mail(1) is the page of `gavel mail`, and two packages must not contain the same file."""
        return 8 if self.words == ["gavel-mail"] else 1

    def typed(self) -> list[str]:
        return [typed for entries in self.lists.values() for typed, _ in entries]

    def commands(self) -> list[str]:
        return [typed for typed in self.typed() if re.fullmatch(r"[a-z][a-z-]*", typed)]

    def options(self) -> list[str]:
        return [name for typed in self.typed() for name in re.findall(r"--[\w-]+", typed.split()[0])]


@functools.cache
def output(program: pathlib.Path, *words: str) -> str:
    return subprocess.run([program, *words], capture_output=True, text=True, check=True, env={"LC_ALL": "C"}).stdout


def helps(program: pathlib.Path, *command: str) -> Iterator[Help]:
    """Of that command, and of all below it."""
    about, usage, rest = re.split(r"^Usage: (.*)\n", output(program, *command, "--help"), maxsplit=1, flags=re.M)
    lists, footer = {}, []
    for block in re.split(r"\n\n+", rest.strip()):
        heading, _, body = block.partition("\n")
        if heading.endswith(":") and body.startswith("  "):
            lists[heading[:-1]] = [entry_of(text) for text in re.split(r"\n(?=  \S)", body)]
        else:
            footer.append(block)
    own = Help([program.name, *command], about.strip(), usage, lists, "\n\n".join(footer))
    yield own
    for below in own.commands():
        yield from helps(program, *command, below)


def entry_of(text: str) -> tuple[str, str]:
    """Its meaning begins in column 30: of the first line, or of the second if the first has no room."""
    first, _, rest = text.partition("\n")
    typed, meaning = (first[:30], text[30:]) if not rest or first[28:30] == "  " else (first, rest)
    return typed.strip(), " ".join(meaning.split())


def roff(text: str) -> str:
    escaped = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq").replace("`", r"\(ga")
    return re.sub(r"(?<=[,|])(?=\S)", r"\\:", re.sub(r"^\.", r"\\&.", escaped, flags=re.M))


def paragraphs(text: str) -> list[str]:
    """Those with indented lines stay as they are."""
    return [f".PP\n.nf\n{roff(one)}\n.fi" if "\n  " in one else f".PP\n{roff(one)}" for one in text.split("\n\n") if one]


def man_page(page: Help, version: str) -> str:
    name = "-".join(page.words)
    lines = [f'.TH {roff(name.upper())} {page.section()} "" "Gavel {version}"', ".ad l", ".nh",
             ".SH NAME", roff(f"{name} - {page.about.splitlines()[0].split('. ')[0].rstrip('.')}"),
             ".SH SYNOPSIS", roff(page.usage), ".SH DESCRIPTION", *paragraphs(page.about)]
    for heading, entries in page.lists.items():
        lines.append(f".SS {roff(heading)}")
        lines += [f".TP\n\\fB{roff(typed)}\\fR\n{roff(meaning)}" for typed, meaning in entries]
    related = {"gavel", "-".join(page.words[:-1]), *(f"{name}-{below}" for below in page.commands())} - {"", name}
    lines += [*paragraphs(page.footer), ".SH SEE ALSO", *(f".BR {roff(other)} (1)," for other in sorted(related)),
              "/usr/share/doc/gavel/tools/docs/README.md"]
    return "\n".join(lines) + "\n"


def completion(shell: str, pages: list[Help]) -> str:
    """Commands and options, and otherwise files."""
    name = pages[0].words[0]
    words = " ".join(dict.fromkeys(word for page in pages for word in page.commands() + page.options()))
    return {"bash": f"complete -o default -W '{words}' {name}\n",
            "zsh": f"#compdef {name}\ncompadd -- {words} || _files\n",
            "fish": f"complete -c {name} -a '{words}'\n"}[shell]


def write(path: pathlib.Path, text: str) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def main(program: pathlib.Path, share: pathlib.Path) -> None:
    pages = list(helps(program))
    version = output(program, "--version").split()[1]
    for page in pages:
        write(share / f"man/man{page.section()}/{'-'.join(page.words)}.{page.section()}", man_page(page, version))
    for shell, file in COMPLETION_FILES.items():
        own = OWN_COMPLETION.get((program.name, shell))
        write(share / file.format(program.name), output(program, *own) if own else completion(shell, pages))


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]))
