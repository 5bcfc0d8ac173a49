using System.CommandLine;
using SimGraph.Soak.Commands;
using SimGraph.Soak.Tools.Bench.Replication;

namespace SimGraph.Soak.Tools.Commands;

/// <summary><c>bench replication</c>: measures acknowledged writes on three nodes, the fan-out, and recovery.</summary>
internal static class ReplicationBenchCommand
{
    private const int ClientsMax = 1000;
    private const int EntriesMax = 10_000_000;

    public static Command Create(IReadOnlyList<ClusterContender> others, Terminal terminal)
    {
        Option<int> rounds = BenchArguments.Rounds("Rounds for each number of clients; the median counts.", 3);
        Option<TimeSpan> slice = BenchArguments.Slice(TimeSpan.FromSeconds(2));
        var clients = new Option<int>("--clients")
        {
            Description = "Maximum number of clients; 1, 16 and 256 are measured, up to this limit.",
            HelpName = "N",
            DefaultValueFactory = static _ => 256,
            CustomParser = static result => Parsing.Number(result, "--clients", 1, ClientsMax),
        };
        var entries = new Option<int>("--entries")
        {
            Description = "Longest log that a node recovers from; 1,000, 10,000 and so on are measured, up to this limit.",
            HelpName = "N",
            DefaultValueFactory = static _ => 100_000,
            CustomParser = static result => Parsing.Number(result, "--entries", 1000, EntriesMax),
        };
        Option<string> folder = BenchArguments.Folder();
        var command = new Command(
            "replication",
            "Acknowledged writes of three nodes over loopback TCP and real disks, the fan-out to read replicas, recovery. Takes about two "
                + "minutes; use a Release build.")
        {
            rounds, slice, clients, entries, folder,
        };
        command.SetAction(async (parsed, _) =>
        {
            var options = new ReplicationBenchOptions(
                parsed.GetValue(rounds), parsed.GetValue(slice), parsed.GetValue(clients), parsed.GetValue(entries),
                parsed.GetValue(folder)!);

            // Uses a thread pool thread, as the database does.
            await Task.Run(() => new ReplicationBenchRun(options, terminal).RunAsync(others), CancellationToken.None);
            return ExitCodes.Held;
        });
        return command;
    }
}
