// The storage and replication benchmarks, including third-party systems. This project is in no solution, so that no other project needs its
// packages (such as native RocksDB). All contenders get the same bytes and, within a table, give the same guarantee. A contender's name
// states any exception.

using System.CommandLine;
using SimGraph.Peers.Logs;
using SimGraph.Peers.Replication;
using SimGraph.Peers.Stores;
using SimGraph.Soak;
using SimGraph.Soak.Startup;
using SimGraph.Soak.Tools.Bench.Storage;
using SimGraph.Soak.Tools.Commands;

using var signals = new StopSignals();
Terminal terminal = Terminal.OfProcess(signals.Interrupted);
LogContender[] logs =
[
    FasterLogUnderTest.Contender,
    DotNextLog.Contender,
    RocksDbLog.Contender,
    SqliteLog.Contender,
];
StoreContender[] stores =
[
    RocksDbStore.Contender,
    ZoneTreeStore.Contender,
    SqliteStore.Contender,
];
return SimGraphApp.Invoke(
    "SimGraph.Peers",
    () =>
    {
        RootCommand root = StorageBenchCommand.Complete(
            new RootCommand("Measures SimGraph's log and stores against other products, in turns, on this disk. Takes a few minutes; use "
                + "a Release build."),
            logs,
            stores,
            terminal);
        Command replication = ReplicationBenchCommand.Create(
            EtcdCluster.Find() is { } etcd ? [DotNextCluster.Contender, etcd] : [DotNextCluster.Contender], terminal);
        replication.Description += " etcd takes part if it is on the PATH (Debian: etcd-server).";
        root.Add(replication);
        return root;
    },
    args,
    terminal);
