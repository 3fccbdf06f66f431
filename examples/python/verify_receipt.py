#!/usr/bin/env python3
"""Verifies offline that a Rensa transaction is final: python3 verify_receipt.py RECEIPT GENESIS [RESTORE…]

A RESTORE is the value HEIGHT:HASH:SLOT of a restore from a backup. Receipts of the blocks that it has lost are invalid.

Only the genesis document has to be trusted. The exit status is 0 for a valid receipt and 1 otherwise. The sections (§)
and rules (R-…) are those of protocol.md, protocol-assets.md, protocol-joint.md and protocol-holds.md.
"""

import json
import re
import struct
import sys
from datetime import date, timedelta
from hashlib import sha256
from pathlib import Path
from typing import Any, Dict, List, NamedTuple, Optional, Tuple, Union

MAX = 2**63 - 1
DAY_MILLIS = 86_400_000
NO_KEY = bytes(32)
FINALIZE = 3
NEWEST_RULES = 5
JOINT_VERSIONS = {1: (3, 5), 2: (4, 6, 7)}  # by the version of the body
FIRST_REVISED_VERSION, CHANGE_VERSION = 5, 7
TRANSACTION = struct.Struct(">B4s32sQ32sQQQH")  # without memo and signature
ASSET_TRANSACTION = struct.Struct(">B4s32sQQQH")  # without operations and signature
HEADER = struct.Struct(">IQ32s32s32sQI32sQ")
CERTIFICATE = struct.Struct(">32sQB32sQ")  # without signatures
GENESIS = ("name addressPrefix coinSymbol timestampMillis easiestTargetBits initialTargetBits retargeting "
           "spacingMillis halfLifeMillis subsidy halvingInterval checkpointInterval maxBlockBytes "
           "minimumFee allocations")
RECEIPT = "receipt networkHash transaction path headers certificate changes"
NEVER = 2**31 - 1
LAST_DAY = 2_932_896  # 9999-12-31
LOT = [("last day", 4), ("amount", 8)]
TOTALS = ["issued", "redeemed", "expired", "outstanding"]
OPERATIONS = {  # the fields between the asset and the memo, with their sizes
    1: ("define", []), 2: ("issue", [("to", 32)] + LOT), 3: ("transfer", [("to", 32)] + LOT),
    4: ("redeem", [("at", 32)] + LOT), 5: ("admit", [("account", 32)]), 6: ("freeze", [("account", 32)]),
    7: ("unfreeze", [("account", 32)]), 8: ("reclaim", [("from", 32), ("to", 32)] + LOT),
    9: ("hand-over", [("to", 32)]), 10: ("clear", [("account", 32), ("last day", 4)]),
    11: ("certify", [("day", 4)] + [(name, 8) for name in TOTALS]),
    12: ("refund", [("to", 32), ("at", 32), ("sale", 32)] + LOT), 13: ("revoke", [("from", 32), ("sale", 32)] + LOT),
    14: ("appoint", [("guardian", 32)])}
HOLDS = {15: "hold", 16: "take", 17: "release"}
KINDS_OF_RULES_3 = {"refund", "revoke", "appoint"}
ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"  # of bech32m


def check(condition: bool, reason: str) -> None:
    if not condition:
        raise ValueError(reason)


def hash_of(*parts: bytes) -> bytes:
    return sha256(b"".join(parts)).digest()


def tagged(tag: str, *parts: bytes) -> bytes:
    """The tagged hash of BIP-340."""
    return hash_of(hash_of(tag.encode()) * 2, *parts)


Point = Tuple[int, int, int]  # of secp256k1, in Jacobian coordinates; z is 0 at infinity
P = 2**256 - 2**32 - 977
N = 0xFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFEBAAEDCE6AF48A03BBFD25E8CD0364141
G = (0x79BE667EF9DCBBAC55A06295CE870B07029BFCDB2DCE28D959F2815B16F81798,
     0x483ADA7726A3C4655DA4FBFC0E1108A8FD17B448A68554199C47D08FFB10D4B8, 1)
INFINITY = (1, 1, 0)


def double(a: Point) -> Point:
    x, y, z = a
    yy = y * y % P
    s, m = 4 * x * yy % P, 3 * x * x % P
    x2 = (m * m - 2 * s) % P
    return x2, (m * (s - x2) - 8 * yy * yy) % P, 2 * y * z % P


def add(a: Point, b: Point) -> Point:
    if a[2] == 0 or b[2] == 0:
        return b if a[2] == 0 else a
    (x1, y1, z1), (x2, y2, z2) = a, b
    zz1, zz2 = z1 * z1 % P, z2 * z2 % P
    u1, s1 = x1 * zz2 % P, y1 * z2 * zz2 % P
    h, r = (x2 * zz1 - u1) % P, (y2 * z1 * zz1 - s1) % P
    if h == 0:
        return double(a) if r == 0 else INFINITY
    hh = h * h % P
    hhh, v = h * hh % P, u1 * hh % P
    x3 = (r * r - hhh - 2 * v) % P
    return x3, (r * (v - x3) - s1 * hhh) % P, h * z1 * z2 % P


def combine(a: int, b: int, x: int, is_odd: bool) -> Optional[Tuple[int, int]]:
    """The point a·G + b·Q, where Q has this x and an odd or even y. None if there is no such Q, and at infinity."""
    square = (x**3 + 7) % P
    y = pow(square, (P + 1) // 4, P)
    if x >= P or y * y % P != square:
        return None
    other = (x, y if y % 2 == is_odd else P - y, 1)
    summands = (INFINITY, G, other, add(G, other))
    point = INFINITY
    for bit in reversed(range(256)):
        point = add(double(point), summands[(a >> bit & 1) + 2 * (b >> bit & 1)])
    inverse = pow(point[2], P - 2, P)
    return (point[0] * inverse**2 % P, point[1] * inverse**3 % P) if point[2] != 0 else None


def is_signed(key: bytes, message: bytes, signature: bytes) -> bool:
    """Whether this is a BIP-340 signature of the message by the x-only key."""
    x, r, s = (int.from_bytes(part, "big") for part in (key, signature[:32], signature[32:]))
    if len(signature) != 64 or s >= N:
        return False
    e = int.from_bytes(tagged("BIP0340/challenge", signature[:32], key, message), "big") % N
    # The point s·G − e·key. The key's point has an even y, so its negative has an odd one.
    point = combine(s, e, x, True)
    return point is not None and point[0] == r and point[1] % 2 == 0


def is_signed_by_ecdsa(key: bytes, digest: bytes, signature: bytes) -> bool:
    """Whether this is an ECDSA signature of the digest by the compressed key, with the lower s (R-J4)."""
    x, z, r, s = (int.from_bytes(part, "big") for part in (key[1:], digest, signature[:32], signature[32:]))
    if not (0 < r < N and 0 < s <= N // 2):
        return False
    inverse = pow(s, N - 2, N)
    point = combine(z * inverse % N, r * inverse % N, x, key[0] == 3)
    return point is not None and point[0] % N == r


def checksum(symbols: List[int]) -> int:
    """The checksum of bech32m (BIP-350)."""
    value = 1
    for symbol in symbols:
        top = value >> 25
        value = (value & 0x1FFFFFF) << 5 ^ symbol
        for bit, generator in enumerate((0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)):
            value ^= generator if top >> bit & 1 else 0
    return value ^ 0x2BC830A3


def address_of(prefix: str, key: bytes) -> str:
    padded = int.from_bytes(key, "big") << 4
    symbols = [1] + [padded >> shift & 31 for shift in range(255, -1, -5)]
    expanded = [ord(c) >> 5 for c in prefix] + [0] + [ord(c) & 31 for c in prefix]
    total = checksum(expanded + symbols + [0] * 6)
    symbols += [total >> shift & 31 for shift in range(25, -1, -5)]
    return prefix + "1" + "".join(ALPHABET[symbol] for symbol in symbols)


def key_of(prefix: str, address: Any) -> bytes:
    """The key of an address. Any other text than the address of exactly this key is invalid."""
    check(isinstance(address, str), "an address is no text")
    padded = 0
    for symbol in address[len(prefix) + 2:-6][:52]:
        padded = padded << 5 | max(ALPHABET.find(symbol), 0)
    key = (padded >> 4).to_bytes(32, "big")
    check(address_of(prefix, key) == address, f"{address!a} is no address of this network")
    return key


def unique(pairs: List[Tuple[str, Any]]) -> Dict[str, Any]:
    check(len(dict(pairs)) == len(pairs), "a JSON object has a field twice")
    return dict(pairs)


def values(document: Any, names: str) -> List[Any]:
    """The values of a JSON object that has exactly the named fields."""
    check(isinstance(document, dict) and set(document) == set(names.split()), f"expected an object with {names}")
    return [document[name] for name in names.split()]


def unhex(value: Any, name: str, size: int = 0) -> bytes:
    """The bytes of a text of lower-case hexadecimal digits. A size of 0 allows any."""
    check(isinstance(value, str) and len(value) % 2 == 0 and set(value) <= set("0123456789abcdef"),
          f"{name} is not lower-case hexadecimal")
    check(size in (0, len(value) // 2), f"{name} has not {size} bytes")
    return bytes.fromhex(value)


def number(value: Any, name: str, least: int = 0, most: int = MAX, size: int = 8) -> bytes:
    check(type(value) is int and least <= value <= most, f"{name} is no integer from {least} to {most}")
    return value.to_bytes(size, "big")


def text16(value: Any, name: str, most: int) -> bytes:
    check(isinstance(value, str) and 1 <= len(value) <= most, f"{name} has not 1 to {most} characters")
    return struct.pack(">H", len(value.encode())) + value.encode()


class Network(NamedTuple):
    hash: bytes
    prefix: str
    checkpoint_interval: int
    validators: List[bytes]  # empty if it is no quorum network


def encode_list(items: List[bytes]) -> bytes:
    return struct.pack(">I", len(items)) + b"".join(items)


def network_of(document: Any) -> Network:
    """Checks a genesis document (§7) and computes the hash of block 0."""
    quorum = isinstance(document, dict) and "quorum" in document
    entries = document.pop("assetEntries", []) if quorum else []
    rules = document["quorum"].pop("rules", 1) if quorum and isinstance(document["quorum"], dict) else 1
    encoded_rules = number(rules, "rules", 1, NEWEST_RULES, 4)
    check(isinstance(entries, list) and (rules > 1 or not entries), "assetEntries is no list, or needs rules 2")
    (name, prefix, symbol, timestamp, easiest, initial, retargeting, spacing, half_life, subsidy, halving, checkpoint,
     block_bytes, fee, allocations, *rest) = values(document, GENESIS + " quorum" * quorum)
    check(retargeting in ("none", "asert"), "retargeting is neither none nor asert")
    encoded = [
        bytes([3 if rules > 1 else 2 if quorum else 1]),
        text16(name, "name", 64), text16(prefix, "addressPrefix", 16), text16(symbol, "coinSymbol", 12),
        number(timestamp, "timestampMillis"),
        unhex(easiest, "easiestTargetBits", 4), unhex(initial, "initialTargetBits", 4), bytes([retargeting == "asert"]),
        number(spacing, "spacingMillis", 1, DAY_MILLIS), number(half_life, "halfLifeMillis", 1, 2**31 - 1),
        number(subsidy, "subsidy"), number(halving, "halvingInterval", 1),
        number(checkpoint, "checkpointInterval", 2 if quorum else 1),
        number(block_bytes, "maxBlockBytes", 423, 33_554_432, 4), number(fee, "minimumFee")]
    check(set(prefix) <= set("abcdefghijklmnopqrstuvwxyz"), "addressPrefix has other characters than a to z")

    check(isinstance(allocations, list), "allocations is no list")
    pairs = [values(allocation, "address amount") for allocation in allocations]
    amounts = {key_of(prefix, address): number(amount, "an allocation", 1) for address, amount in pairs}
    check(len(amounts) == len(pairs), "an account has two allocations")
    subsidies = halving * sum(subsidy >> halvings for halvings in range(63))
    check(subsidies + sum(amount for _, amount in pairs) <= MAX, "there could be too many coins")
    encoded.append(encode_list([key + amounts[key] for key in sorted(amounts)]))

    validators: List[bytes] = []
    if quorum:
        check((easiest, initial, retargeting) == ("2100ffff", "2100ffff", "none"), "a quorum network has no targets")
        keys, heartbeat = values(rest[0], "validators heartbeatMillis")
        check(isinstance(keys, list) and 1 <= len(keys) <= 63, "there are not 1 to 63 validators")
        validators = sorted({unhex(key, "a validator", 32) for key in keys})
        check(len(validators) == len(keys), "a validator is named twice")
        encoded += [encode_list(validators), number(heartbeat, "heartbeatMillis", spacing, DAY_MILLIS)]
    if rules > 1:
        encoded += [encoded_rules, encode_list(sorted(unhex(entry, "an entry") for entry in entries))]

    block0 = HEADER.pack(rules, 0, hash_of(*encoded), hash_of(), NO_KEY, timestamp, int(initial, 16), NO_KEY, 0)
    return Network(hash_of(hash_of(block0)), prefix, checkpoint, validators)


class Header(NamedTuple):
    hash: bytes
    height: int
    parent: bytes
    transactions_root: bytes
    state_root: bytes
    ends_epoch: bool
    rules: int
    slot: int


def decode_header(value: Any) -> Header:
    data = unhex(value, "a header", HEADER.size)
    version, height, parent, transactions_root, state_root, timestamp, _, _, nonce = HEADER.unpack(data)
    check(1 <= version <= NEWEST_RULES and max(height, timestamp, nonce) <= MAX, "a header has an invalid number")
    slot, ends_epoch = divmod(nonce, 2)
    return Header(hash_of(hash_of(data)), height, parent, transactions_root, state_root, ends_epoch == 1, version, slot)


def describe_payment(body: bytes, network: Network) -> str:
    _, _, sender, nonce, recipient, amount, fee, until, length = TRANSACTION.unpack_from(body)
    check(max(nonce, amount, fee, until) <= MAX, "the transaction has an invalid number")
    check(length <= 256, "the memo is too long")
    body[TRANSACTION.size:].decode()  # R-T7: fails unless the memo is UTF-8
    return f"{amount} mon from {address_of(network.prefix, sender)} to {address_of(network.prefix, recipient)}"


class Reader:
    def __init__(self, data: bytes) -> None:
        self.rest = data

    def take(self, size: int) -> bytes:
        check(size <= len(self.rest), "the bytes end too early")
        taken, self.rest = self.rest[:size], self.rest[size:]
        return taken

    def number(self, size: int) -> int:
        return int.from_bytes(self.take(size), "big")

    def text(self) -> str:
        return self.take(self.number(2)).decode()


class Signers(NamedTuple):
    """A policy of a joint account, and the signatures by their keys."""
    keys: List[bytes]
    signatures: Dict[bytes, bytes]

    def policy(self) -> bytes:
        return bytes([len(self.signatures), len(self.keys)]) + b"".join(self.keys)

    def describe(self, title: str) -> List[str]:
        return [f"{title}, {len(self.signatures)} of {len(self.keys)} must sign"] + [
            f"signer {key.hex()} {'signed' if key in self.signatures else 'not recorded'}" for key in self.keys]


def read_signers(reader: Reader) -> Signers:
    """R-J1 and R-J3."""
    required, count = reader.take(2)
    keys = [reader.take(33) for _ in range(count)]
    check(1 <= required <= count <= 15 and all(key[0] in (2, 3) for key in keys)
          and all(a[1:] < b[1:] for a, b in zip(keys, keys[1:])), "the policy is invalid")
    bits = reader.number(2)
    signers = [key for i, key in enumerate(keys) if bits >> i & 1]
    check(bits >> count == 0 and len(signers) == required, "the transaction has not exactly the required signers")
    return Signers(keys, {key: reader.take(64) for key in signers})


def check_signers(reader: Reader, body: bytes, network: Network, rules: int) -> List[str]:
    """Checks what follows the body of a joint account's transaction (R-J1 to R-J6, and R-J8), and describes it."""
    has_revision, is_change = body[0] >= FIRST_REVISED_VERSION, body[0] == CHANGE_VERSION
    check(rules >= (5 if has_revision else 4), "the rules of the block lack this transaction of a joint account")
    check(not is_change or len(body) == ASSET_TRANSACTION.size, "a change of the policy has operations")
    revision = reader.number(8) if has_revision else 0
    check(revision <= MAX and (revision > 0 or is_change or not has_revision), "the revision is invalid")
    policies = [read_signers(reader) for _ in range(2 if is_change else 1)]
    # The validators' certificate shows that a later policy was the sender's.
    check(revision > 0 or tagged("rensa/joint", policies[0].policy()) == body[5:37],
          "the policy is not that of the sender")
    covered = [revision.to_bytes(8, "big")] + [each.policy() for each in policies] if has_revision else []
    digest = tagged("rensa/transaction", network.hash, body, *covered)
    check(all(is_signed_by_ecdsa(key, digest, value) for each in policies for key, value in each.signatures.items()),
          "a signer's signature is invalid")
    return policies[0].describe("joint account") + (policies[1].describe("new signers") if is_change else [])


def check_transaction(data: bytes, version: int, network: Network, rules: int) -> Tuple[bytes, List[str]]:
    """Checks the signatures. Returns version and body, and lines about the signers of a joint account."""
    is_joint = any(data[:1] == bytes([first]) for first in JOINT_VERSIONS[version])
    check(is_joint or data[:1] == bytes([version]), "the version is not that of the transaction")
    reader = Reader(data)
    # Both bodies begin with the network's id and the sender. Their fixed fields end with the length of the rest.
    fixed = reader.take((TRANSACTION if version == 1 else ASSET_TRANSACTION).size)
    body, sender = fixed + reader.take(int.from_bytes(fixed[-2:], "big")), fixed[5:37]
    check(fixed[1:5] == network.hash[:4], "the transaction is for another network")
    signers = check_signers(reader, body, network, rules) if is_joint else []
    check(is_joint or is_signed(sender, tagged("rensa/transaction", network.hash, body), reader.take(64)),
          "the transaction's signature is invalid")
    check(not reader.rest, "the transaction has a wrong length")
    return body, signers


class Asset(NamedTuple):
    id: bytes
    symbol: str
    decimals: int

    def show(self, units: int) -> str:
        whole, rest = divmod(abs(units), 10**self.decimals)
        return "-" * (units < 0) + f"{whole}.{rest:0{self.decimals}}".rstrip("0").rstrip(".") + " " + self.symbol


def read_definition(reader: Reader) -> Asset:
    start = reader.rest
    _, symbol, _, decimals, _ = reader.take(32), reader.text(), reader.text(), reader.number(1), reader.take(2 + 8 + 1)
    return Asset(tagged("rensa/asset", start[:len(start) - len(reader.rest)]), symbol, decimals)


class Operation(NamedTuple):
    kind: str
    asset: bytes
    fields: Dict[str, Any]  # keys as bytes, days and amounts as numbers
    memo: str


class Leg(NamedTuple):
    asset: bytes  # NO_KEY for coins
    last_day: int
    amount: int


class Hold(NamedTuple):
    """An operation on a hold."""
    kind: str
    id: bytes
    payer: bytes
    payee: bytes
    held: Leg
    price: Leg  # 0 coins if there is none
    deadline: int
    memo: str
    taken: int


def read_leg(reader: Reader) -> Leg:
    leg = Leg(reader.take(32), reader.number(4), reader.number(8))
    check(leg.amount <= MAX and (leg.amount > 0 or leg.asset == NO_KEY), "a hold has an invalid amount")
    check(leg.last_day == NEVER or (leg.asset != NO_KEY and leg.last_day <= LAST_DAY), "a hold has an invalid day")
    return leg


def read_hold(kind: str, reader: Reader) -> Hold:
    """Checks the form of the terms (R-O1), and of the amount that is taken (R-O2)."""
    start = reader.rest
    payer, payee, held, price = reader.take(32), reader.take(32), read_leg(reader), read_leg(reader)
    deadline, _, memo = reader.number(8), reader.take(8), reader.text()
    hold_id = tagged("rensa/hold", start[:len(start) - len(reader.rest)])
    check(held.amount > 0 and payer != payee and deadline <= MAX and len(memo.encode()) <= 64,
          "the terms of a hold are invalid")
    taken = reader.number(8) if kind == "take" else 0
    check(kind != "take" or taken == held.amount or (0 < taken < held.amount and price.amount == 0),
          "a take has an invalid amount")
    return Hold(kind, hold_id, payer, payee, held, price, deadline, memo, taken)


def decode_operations(body: bytes) -> List[Union[Operation, Hold]]:
    reader, operations = Reader(body[ASSET_TRANSACTION.size:]), []
    while reader.rest:
        code = reader.number(1)
        if code in HOLDS:
            operations.append(read_hold(HOLDS[code], reader))
            continue
        check(code in OPERATIONS, "an operation has an unknown kind")
        kind, layout = OPERATIONS[code]
        asset = read_definition(reader).id if kind == "define" else reader.take(32)
        fields = {name: reader.take(size) if size == 32 else reader.number(size) for name, size in layout}
        operations.append(Operation(kind, asset, fields, reader.text()))
    return operations


def day_of(day: int) -> str:
    return "never" if day == NEVER else str(date(1970, 1, 1) + timedelta(day))


def describe_operation(operation: Operation, asset: Asset, prefix: str) -> str:
    fields = dict(operation.fields)
    parts = [f"{operation.kind} {asset.show(fields.pop('amount')) if 'amount' in fields else asset.symbol}"]
    for name, value in fields.items():
        if isinstance(value, int):
            text = asset.show(value) if name in TOTALS else day_of(value)
        elif name in ("sale", "guardian") and value == NO_KEY:
            text = "none"
        else:
            text = value.hex() if name == "sale" else address_of(prefix, value)
        parts.append(f"{name} {text}")
    return ", ".join(parts + [f"memo {operation.memo!a}"] * bool(operation.memo))


def describe_hold(hold: Hold, assets: Dict[bytes, Asset], prefix: str) -> str:
    def show(leg: Leg, units: int) -> str:
        if leg.asset == NO_KEY:
            return f"{units} mon"
        return assets[leg.asset].show(units) + f" (last day {day_of(leg.last_day)})" * (leg.last_day != NEVER)

    payer, payee = address_of(prefix, hold.payer), address_of(prefix, hold.payee)
    held, price, rest = hold.held, hold.price, hold.held.amount - hold.taken
    if hold.kind == "hold":
        parts = [f"hold {show(held, held.amount)} reserved for {payee}", "not paid"]
        parts += [f"asks {show(price, price.amount)}"] * (price.amount > 0)
        days, millis = divmod(hold.deadline, DAY_MILLIS)
        parts.append(f"deadline {day_of(min(days, LAST_DAY))} {timedelta(seconds=millis // 1000)} UTC")
    elif hold.kind == "take":
        parts = [f"take {show(held, hold.taken)} from {payer} to {payee}"]
        parts += [f"price {show(price, price.amount)} from {payee} to {payer}"] * (price.amount > 0)
        parts += [f"returned {show(held, rest)}"] * (rest > 0)
    else:
        parts = [f"release {show(held, rest)} back to {payer}"]
    return ", ".join(parts + [f"id {hold.id.hex()}"] + [f"memo {hold.memo!a}"] * bool(hold.memo))


def assets_of(operation: Union[Operation, Hold]) -> List[bytes]:
    if isinstance(operation, Hold):
        return [leg.asset for leg in (operation.held, operation.price) if leg.asset != NO_KEY]
    return [operation.asset]


def describe_periods(operations: List[Union[Operation, Hold]], asset: Asset) -> List[str]:
    days = {it.fields["day"]: it.fields for it in operations if it.kind == "certify" and it.asset == asset.id}
    ends, lines = [days[day] for day in sorted(days)], []
    for before, after in zip(ends, ends[1:]):
        changes = ", ".join(f"{name} {asset.show(after[name] - before[name])}" for name in TOTALS[:3])
        lines.append(f"statement from {day_of(before['day'] + 1)} to {day_of(after['day'])}: opening "
                     f"{asset.show(before['outstanding'])}, {changes}, closing {asset.show(after['outstanding'])}")
    return lines


def describe_assets(body: bytes, definitions: Any, network: Network, rules: int) -> List[str]:
    """Checks the definitions of a receipt against its transaction, and describes operations and statements."""
    check(isinstance(definitions, list), "definitions is no list")
    operations, encoded = decode_operations(body), [unhex(value, "a definition") for value in definitions]
    holds = [it for it in operations if isinstance(it, Hold)]
    check(rules >= (4 if holds else 3 if any(it.kind in KINDS_OF_RULES_3 for it in operations) else 2),
          "the rules of the block lack one of the operations")
    spent = [it.held if it.kind == "hold" else it.price for it in holds if it.kind != "release"]
    fee = ASSET_TRANSACTION.unpack_from(body)[4]
    check(fee + sum(leg.amount for leg in spent if leg.asset == NO_KEY) <= MAX, "the transaction spends too many coins")
    named = list(dict.fromkeys(asset for operation in operations for asset in assets_of(operation)))
    check([tagged("rensa/asset", each) for each in encoded] == named, "the definitions are not those of the assets")
    assets = {asset.id: asset for asset in (read_definition(Reader(each)) for each in encoded)}
    lines = [describe_hold(it, assets, network.prefix) if isinstance(it, Hold)
             else describe_operation(it, assets[it.asset], network.prefix) for it in operations]
    lines += [line for asset in assets.values() for line in describe_periods(operations, asset)]
    if any(operation.kind == "certify" for operation in operations):
        lines.append("This proves the figures of the ledger. It does not prove that money backs them.")
    return lines


def root_of(transaction: bytes, path: List[Any]) -> bytes:
    """The Merkle root to which a path leads from a transaction."""
    node = hash_of(b"\0", hash_of(transaction))
    for step in path:
        check(isinstance(step, str) and step[:1] in ("<", ">"), "a step of the path has no direction")
        sibling = unhex(step[1:], "a hash of the path", 32)
        node = hash_of(b"\1", sibling, node) if step[0] == "<" else hash_of(b"\1", node, sibling)
    return node


def check_certificate(value: Any, block: bytes, network: Network, epoch: int, validators: List[bytes]) -> None:
    """Checks that a quorum of the epoch's validators voted to finalize the block (§11)."""
    data = unhex(value, "a certificate")
    check(len(data) >= CERTIFICATE.size, "a certificate is too short")
    epoch_id, slot, kind, certified, signers = CERTIFICATE.unpack_from(data)
    expected = tagged("rensa/epoch", struct.pack(">Q", epoch), encode_list(validators))
    check(epoch_id == expected, "a certificate belongs to another epoch")
    check(kind == FINALIZE and certified == block and slot <= MAX, "a certificate does not finalize its block")
    keys = [key for i, key in enumerate(validators) if signers >> i & 1]
    signatures = [data[i:i + 64] for i in range(CERTIFICATE.size, len(data), 64)]
    check(signers >> len(validators) == 0 and len(signatures) == len(keys), "a certificate has wrong signers")
    quorum = (len(validators) + (len(validators) - 1) // 3) // 2 + 1
    check(len(keys) >= quorum, "a certificate has too few signers")
    message = tagged("rensa/vote", network.hash, data[:73])
    check(all(map(is_signed, keys, [message] * len(keys), signatures)), "a certificate has an invalid signature")


def check_restore(value: str, chain: List[Header]) -> None:
    """Checks that the receipt's block belongs to the ledger that was restored (§11)."""
    parts = re.fullmatch("([0-9]{1,18}):([0-9a-fA-F]{64}):([0-9]{1,18})", value)
    check(parts is not None and int(parts[3]) > 0, "a restore is not HEIGHT:HASH:SLOT")
    height, block, slot = int(parts[1]), bytes.fromhex(parts[2]), int(parts[3])
    check(all(header.hash == block for header in chain if header.height == height), "the receipt is of another ledger")
    check(chain[0].height <= height or chain[0].slot > slot, "the block was lost when the ledger was restored")


def verify(receipt: str, genesis: str, restores: List[str]) -> str:
    """Verifies a receipt (§12) and returns what it proves."""
    network = network_of(json.loads(genesis, object_pairs_hook=unique))
    check(len(network.validators) > 0, "only quorum networks have receipts")
    document = json.loads(receipt.removeprefix("\ufeff"), object_pairs_hook=unique)
    has_assets = isinstance(document, dict) and "definitions" in document
    version, network_hash, transaction, path, headers, certificate, changes, *definitions = values(
        document, RECEIPT + " definitions" * has_assets)
    check(all(isinstance(value, list) for value in (path, headers, changes)) and len(headers) > 0, "a list is missing")
    pairs = [values(change, "header certificate") for change in changes]
    check(type(version) is int and version == 1 + has_assets, "the version does not fit the fields")

    check(unhex(network_hash, "networkHash") == network.hash, "the receipt is for another network")
    data, chain = unhex(transaction, "the transaction"), [decode_header(header) for header in headers]
    check(not has_assets or chain[0].rules >= 2, "the rules of the block have no assets")
    body, signers = check_transaction(data, version, network, chain[0].rules)
    check(root_of(data, path) == chain[0].transactions_root, "the path does not lead to the block's transactions")
    check(all(a.hash == b.parent for a, b in zip(chain, chain[1:])), "the headers are no chain")

    validators, last_height = network.validators, 0
    for epoch, (value, proof) in enumerate(pairs):
        header = decode_header(value)
        check_certificate(proof, header.hash, network, epoch, validators)
        check(last_height < header.height < chain[0].height, "the changes are not in order before the block")
        check(header.ends_epoch, "a header only wishes for a change")
        check(header.height % network.checkpoint_interval != 0 and header.state_root != NO_KEY, "a change names no key")
        validators, last_height = sorted({*validators} ^ {header.state_root}), header.height
        check(1 <= len(validators) <= 63, "a change leaves no valid number of validators")
    check_certificate(certificate, chain[-1].hash, network, len(pairs), validators)
    for restore in restores:
        check_restore(restore, chain)
    if not has_assets:
        return "\n  ".join([f"{describe_payment(body, network)} in block {chain[0].height}"] + signers)
    title = f"operations of {address_of(network.prefix, data[5:37])} in block {chain[0].height}"
    return "\n  ".join([title] + signers + describe_assets(body, definitions[0], network, chain[0].rules))


def main() -> int:
    try:
        check(len(sys.argv) >= 3, "usage: verify_receipt.py RECEIPT GENESIS [RESTORE...]")
        receipt, genesis = (Path(name).read_bytes().decode() for name in sys.argv[1:3])
        print("valid:", verify(receipt, genesis, sys.argv[3:]))
        return 0
    except (OSError, ValueError, RecursionError) as reason:
        print("invalid:", reason)
        return 1


if __name__ == "__main__":
    sys.exit(main())
