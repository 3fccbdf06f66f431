/// Relaying transactions and blocks to peers, each once.
///
/// **Transactions are announced by eight bytes of their ids, on few links.** Pushing whole transactions sends
/// the same bytes twice in a mesh. Announcing whole ids to everyone would cost nine times the transaction in a
/// network of 50. Each node selects four links at random, preferably outbound ones, and a link relays in both
/// directions while either side wants it. Such a graph is connected except in one of many millions of cases,
/// and two to three steps wide at 50 nodes. One selection is replaced every minute, and a new relay link is
/// told about everything in the mempool, so a node among silent peers still learns of every transaction.
/// `RelayBudgetTest` holds the measured limits of bytes per transaction.
///
/// **Validators push small batches to each other.** A small block costs mostly messages.
/// Among four validators a push takes 3 messages and one step. Announcing takes 15 messages and three steps. A client
/// that submitted to every validator would save as many, but an HTTP call costs a node more than a peer's message.
///
/// **New blocks travel as short transaction ids.** On relay links a new tip is sent in compact form as soon as
/// it is connected, without a request (the high-bandwidth mode of BIP 152). Other peers get the header, and
/// wait 250 ms for a compact block from elsewhere before they request the whole body. Recent transactions that
/// the receiver may not have are included, up to 1 MiB; otherwise most blocks would need a second round trip.
///
/// **A block is relayed only after it was connected.** BIP 152 permits relaying after a check of the header's
/// work, which saves milliseconds. But then no peer could be blamed for an invalid block.
///
/// **Where a compact block fails, normal sync takes over.** A block with a known header and a missing body is
/// requested like any other missing block. One of three attempts to complete a compact block is reserved for a
/// peer that this node dialled, because all inbound peers may belong to one attacker.
///
/// **Every peer has a guaranteed share of each limit.** Requested, unchecked and postponed transactions are
/// limited per peer and in total. Beyond the common limit each peer still has a small share, so a flood from
/// one peer does not affect others. Peers that do not deliver are asked less. A peer that owes a response for
/// 20 s is disconnected.
///
/// **Some rejections are temporary.** A transfer can arrive before the block that funds its sender, and no peer
/// would send it again. Such transfers are kept for a minute and checked again at each new head. No peer is
/// blamed for a result that depends on the head or the time. The same holds for operations on assets. A
/// transaction that was dropped as invalid is announced again when it is accepted again, because peers
/// dropped it too. Transactions for which the mempool has no room wait apart from the others, so that a flood does
/// not displace those.
///
/// **A transaction that blocks leave out is announced again.** Peers can drop a transaction that stays valid, for
/// example for a replacement that then expires. A node that makes no blocks would keep it until it expires too. Only
/// a half-empty block causes the repetition, so a full or stopped network gets no further traffic.
///
/// **Limits count bytes as well as transactions.** A transaction of version 2 can be a hundred times as large as
/// a coin payment.
@NullMarked
package dev.rensa.node.gossip;

import org.jspecify.annotations.NullMarked;
