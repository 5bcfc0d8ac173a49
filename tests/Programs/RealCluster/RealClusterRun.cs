// Tests a cluster of real processes under kill -9 and other faults, in rounds. In each round, clients work on fresh objects while leaders
// are killed. Then the clients stop, all objects are read once more, and the checker verifies the round's history. The data at the end of
// each round must still exist on every replica at the end of the run.

using System.Diagnostics;
using System.Globalization;
using SimGraph.Properties.Linearizability.Models;
using SimGraph.RealCluster.Faults;
using SimGraph.RealCluster.Processes;
using SimGraph.RealCluster.Work;
using SimGraph.Replication.Client;
using SimGraph.Simulation.Linearizability;
using SimGraph.Simulation.Linearizability.Explanations;
using SimGraph.Simulation.Linearizability.Models;
using SimGraph.Storage.Graph;

namespace SimGraph.RealCluster;

internal sealed class RealClusterRun(RealClusterOptions options, Action<string> log)
{
    private const int SharedNodes = 4;
    private readonly Acknowledgements _acknowledgements = new();
    private readonly Counts _counts = new();
    private readonly List<Round> _rounds = [];
    private readonly List<KillRecord> _kills = [];
    private TimeSpan _checkTime;
    private long _partitions;

    /// <summary>Always stops all processes. Keeps the run's folder only if the run fails.</summary>
    /// <exception cref="ClusterFailureException">
    /// The cluster violated a guarantee. The message gives the location of the logs and the history.
    /// </exception>
    public async Task<RealClusterReport> RunAsync(CancellationToken cancellationToken)
    {
        options.Validate();
        long began = Stopwatch.GetTimestamp();
        string folder = Directory.CreateDirectory(Path.Combine(options.Folder, $"simgraph-real-{Path.GetRandomFileName()}")).FullName;
        try
        {
            long compared;
            await using (ServerCluster cluster = await ServerCluster.StartAsync(options, folder))
            {
                await WorkAsync(cluster, cancellationToken);
                var check = new FinalCheck(options, cluster);
                await check.StopServersAsync();
                compared = await check.CompareAsync(_rounds, cancellationToken);
            }

            Directory.Delete(folder, recursive: true);
            return new RealClusterReport(
                _kills, _counts, _rounds.Count, _partitions, _checkTime, compared, Stopwatch.GetElapsedTime(began));
        }
        catch (OperationCanceledException)
        {
            Directory.Delete(folder, recursive: true);
            throw;
        }
        catch (ClusterFailureException failure)
        {
            throw new ClusterFailureException($"{failure.Message}\nThe servers' files and logs are in {folder}.");
        }
    }

    private async Task WorkAsync(ServerCluster cluster, CancellationToken cancellationToken)
    {
        var nemesis = new Nemesis(options, cluster, _acknowledgements);
        RealClient[] clients = [.. Enumerable.Range(1, options.Clients + 1).Select(number => NewClient(number, cluster))];
        try
        {
            while (_kills.Count < options.Kills)
            {
                int kills = Math.Min(options.KillsPerRound, options.Kills - _kills.Count);
                var steps = Enumerable.Repeat<Func<CancellationToken, Task>>(token => KillAsync(nemesis, token), kills);
                Judge(await PlayAsync(nemesis, clients, steps, cancellationToken), cluster.Folder);
            }

            if (options.Repairs)
            {
                var repairs = new Repairs(options, cluster, nemesis, log);
                Judge(await PlayAsync(nemesis, clients, repairs.Steps, cancellationToken), cluster.Folder);
            }
        }
        finally
        {
            foreach (RealClient client in clients)
            {
                await client.StopAsync();
            }
        }
    }

    private RealClient NewClient(int number, ServerCluster cluster)
    {
        var clientOptions = new ClientOptions
        {
            Addresses = [.. cluster.ClientAddresses],
            ConnectLimit = options.ElectionTimeout,
            HandshakeLimit = options.ElectionTimeout,
            RequestLimit = options.ElectionTimeout * 2,
            RetryDelayMax = options.ElectionTimeout / 5,
            OperationLimit = options.RecoveryTimeout,
        };
        return new RealClient(number, options, clientOptions, Path.Combine(cluster.Folder, "clients"), _acknowledgements, _counts);
    }

    /// <summary>The last client only prepares a round and finishes it.</summary>
    private async Task<Round> PlayAsync(
        Nemesis nemesis, RealClient[] clients, IEnumerable<Func<CancellationToken, Task>> steps, CancellationToken cancellationToken)
    {
        IReadOnlyList<ElementId> nodes = await clients[^1].CreateAsync(SharedNodes);
        var round = new Round(_rounds.Count + 1, nodes, options.OperationsPerKeyMax);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        long began = Stopwatch.GetTimestamp();
        long writesMin = _counts.AcknowledgedWrites + options.AnswersPerRoundMin;
        long readsMin = _counts.AnsweredReads + options.AnswersPerRoundMin;
        Task[] working = [.. clients[..^1].Select(client => Task.Run(() => client.WorkAsync(round, stop.Token), CancellationToken.None))];
        try
        {
            await nemesis.RecoveryAsync(began, "at the start of a round", cancellationToken);
            foreach (Func<CancellationToken, Task> step in steps)
            {
                await step(cancellationToken);
                if (Array.Find(working, static client => client.IsFaulted) is { } failed)
                {
                    await failed;
                }
            }

            while ((_counts.AcknowledgedWrites < writesMin || _counts.AnsweredReads < readsMin)
                && !working.Any(static client => client.IsFaulted))
            {
                await nemesis.RecoveryAsync(Stopwatch.GetTimestamp(), "at the end of a round", cancellationToken);
            }
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(working);
        }

        await clients[^1].FinishAsync(round);
        return round;
    }

    private async Task KillAsync(Nemesis nemesis, CancellationToken cancellationToken)
    {
        KillRecord kill = await nemesis.KillAsync(cancellationToken);
        _kills.Add(kill);
        double silence = kill.Unavailability.TotalMilliseconds;
        log(string.Create(
            CultureInfo.InvariantCulture,
            $"kill {_kills.Count} of {options.Kills}: node {kill.Node}, {kill.Disturbance}, no write acknowledged for {silence:0} ms"));
    }

    private void Judge(Round round, string folder)
    {
        long began = Stopwatch.GetTimestamp();
        var model = new GraphModel();
        var limits = new JudgeLimits { IsTimeUp = () => Stopwatch.GetElapsedTime(began) > options.CheckTimeout };
        HistoryVerdict<PartitionGraph, GraphAction> verdict = new HistoryChecker<PartitionGraph, GraphAction>(model, limits)
            .Check(round.History.Operations());
        TimeSpan took = Stopwatch.GetElapsedTime(began);
        _checkTime += took;
        _partitions += verdict.Partitions.Count;
        _rounds.Add(round);
        log(string.Create(
            CultureInfo.InvariantCulture,
            $"round {round.Number}: {verdict.Operations:N0} operations in {verdict.Partitions.Count} parts are {verdict.Verdict}, judged "
                + $"in {took.TotalSeconds:0.00} s"));
        if (verdict.Verdict != Verdict.Linearizable)
        {
            string file = Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"round-{round.Number}.history"));
            File.WriteAllLines(file, round.History.Lines());
            string explanation = verdict.Broken?.Explanation is { } found ? ExplanationText.Write(found, model, "line")
                : $"the check took longer than {options.CheckTimeout}";
            throw new ClusterFailureException($"round {round.Number} is {verdict.Verdict}; its history is {file}\n{explanation}");
        }
    }
}
