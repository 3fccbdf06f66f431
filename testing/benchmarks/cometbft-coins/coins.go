package main

import (
	"context"
	"encoding/binary"
	"strconv"
	"sync"
	"sync/atomic"

	abci "github.com/cometbft/cometbft/abci/types"
	"github.com/cometbft/cometbft/crypto/ed25519"
)

// A transfer is the sender's key, the recipient's key, a nonce, an amount, and the Ed25519 signature of all these.
const (
	recipientAt   = 32
	nonceAt       = 64
	amountAt      = 72
	signatureAt   = 80
	transferBytes = 144
)

const (
	// Every account starts with this balance, so the application needs no genesis.
	firstBalance = 1 << 40
	refused      = 1
)

type address [recipientAt]byte

type account struct {
	nonce, received, spent uint64
}

// coins keeps balances in memory, without a state root. It checks each signature once.
type coins struct {
	abci.BaseApplication
	accounts map[address]account
	// The transfers in the mempool whose signatures are valid.
	checked sync.Map
	paid    atomic.Int64
}

// Info reports how many transfers have moved coins.
func (c *coins) Info(context.Context, *abci.RequestInfo) (*abci.ResponseInfo, error) {
	return &abci.ResponseInfo{Data: strconv.FormatInt(c.paid.Load(), 10)}, nil
}

func (c *coins) CheckTx(_ context.Context, request *abci.RequestCheckTx) (*abci.ResponseCheckTx, error) {
	if !isSigned(request.Tx) {
		return &abci.ResponseCheckTx{Code: refused}, nil
	}
	c.checked.Store(string(request.Tx), nil)
	return &abci.ResponseCheckTx{}, nil
}

func (c *coins) FinalizeBlock(_ context.Context, block *abci.RequestFinalizeBlock) (*abci.ResponseFinalizeBlock, error) {
	results := make([]*abci.ExecTxResult, len(block.Txs))
	for i, transfer := range block.Txs {
		results[i] = &abci.ExecTxResult{}
		_, checked := c.checked.LoadAndDelete(string(transfer))
		if signed := checked || isSigned(transfer); !signed || !c.pay(transfer) {
			results[i].Code = refused
		}
	}
	return &abci.ResponseFinalizeBlock{TxResults: results}, nil
}

func isSigned(transfer []byte) bool {
	return len(transfer) == transferBytes &&
		ed25519.PubKey(transfer[:recipientAt]).VerifySignature(transfer[:signatureAt], transfer[signatureAt:])
}

func (c *coins) pay(transfer []byte) bool {
	from, to := address(transfer), address(transfer[recipientAt:])
	amount := binary.BigEndian.Uint64(transfer[amountAt:])
	sender := c.accounts[from]
	if binary.BigEndian.Uint64(transfer[nonceAt:]) != sender.nonce || amount > firstBalance+sender.received-sender.spent {
		return false
	}
	sender.nonce++
	sender.spent += amount
	c.accounts[from] = sender
	recipient := c.accounts[to]
	recipient.received += amount
	c.accounts[to] = recipient
	c.paid.Add(1)
	return true
}
