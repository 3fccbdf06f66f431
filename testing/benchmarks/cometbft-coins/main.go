// cometbft-coins is CometBFT with a minimal coin application in the same process.
// "./rensa bench submission --peers" runs it.
package main

import (
	"os"

	"github.com/cometbft/cometbft/cmd/cometbft/commands"
	"github.com/cometbft/cometbft/config"
	"github.com/cometbft/cometbft/libs/cli"
	"github.com/cometbft/cometbft/libs/log"
	"github.com/cometbft/cometbft/node"
	"github.com/cometbft/cometbft/p2p"
	"github.com/cometbft/cometbft/privval"
	"github.com/cometbft/cometbft/proxy"
)

func main() {
	root := commands.RootCmd
	root.AddCommand(commands.TestnetFilesCmd, commands.ShowNodeIDCmd, commands.VersionCmd, commands.NewRunNodeCmd(newNode))
	if cli.PrepareBaseCmd(root, "CMT", os.ExpandEnv("$HOME/"+config.DefaultTendermintDir)).Execute() != nil {
		os.Exit(1)
	}
}

func newNode(settings *config.Config, logger log.Logger) (*node.Node, error) {
	key, err := p2p.LoadOrGenNodeKey(settings.NodeKeyFile())
	if err != nil {
		return nil, err
	}
	return node.NewNode(
		settings,
		privval.LoadFilePV(settings.PrivValidatorKeyFile(), settings.PrivValidatorStateFile()),
		key,
		// Each connection has its own lock, so the mempool's checks go on while a block is executed.
		proxy.NewConnSyncLocalClientCreator(&coins{accounts: map[address]account{}}),
		node.DefaultGenesisDocProviderFunc(settings),
		config.DefaultDBProvider,
		node.DefaultMetricsProvider(settings.Instrumentation),
		logger,
	)
}
