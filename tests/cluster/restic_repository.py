"""Creates an empty restic repository whose key is quick to derive.

`restic init` calibrates scrypt to half a second, which every later command then spends. It has no option to change that.
"""

import base64
import hashlib
import json
import os
import pathlib
import subprocess


def _aes(cipher: str, key: bytes, data: bytes, *options: str) -> bytes:
    return subprocess.check_output(["openssl", "enc", cipher, "-K", key.hex(), *options], input=data)


def _encrypted(key: bytes, content: object) -> bytes:
    """Returns a nonce, the JSON text under AES-256-CTR, and its Poly1305-AES tag."""
    nonce = os.urandom(16)
    data = _aes("-aes-256-ctr", key[:32], json.dumps(content).encode(), "-iv", nonce.hex())
    one_time_key = key[48:] + _aes("-aes-128-ecb", key[32:48], nonce, "-nopad")
    tag = subprocess.check_output(["openssl", "mac", "-binary", "-macopt", f"hexkey:{one_time_key.hex()}", "poly1305"], input=data)
    return nonce + data + tag


def _text(data: bytes) -> str:
    return base64.b64encode(data).decode()


def create_repository(folder: pathlib.Path, password: str) -> None:
    for name in ("data", "index", "keys", "locks", "snapshots"):
        (folder / name).mkdir(parents=True)
    master, salt = os.urandom(64), os.urandom(64)
    sealed = _encrypted(hashlib.scrypt(password.encode(), salt=salt, n=16, r=1, p=1),
                        {"encrypt": _text(master[:32]), "mac": {"k": _text(master[32:48]), "r": _text(master[48:])}})
    key = json.dumps({"kdf": "scrypt", "N": 16, "r": 1, "p": 1, "salt": _text(salt), "data": _text(sealed)}).encode()
    (folder / "keys" / hashlib.sha256(key).hexdigest()).write_bytes(key)
    config = {"version": 2, "id": os.urandom(32).hex(), "chunker_polynomial": "3da3358b4dc173"}
    (folder / "config").write_bytes(_encrypted(master, config))
