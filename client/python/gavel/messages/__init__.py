"""The messages of Gavel's services as classes: `auctions`, `chat`, `likes`, `shop`, `sale` and `directory`.

common/wire/WIRE.md describes each message under the same name.
"""
