using SimGraph.Properties.Cluster.Workloads.Clients;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;

namespace SimGraph.Properties.Cluster.Checkers;

/// <summary>Checks that the healthy members catch up and serve clients, without help from the others.</summary>
internal sealed class MajorityProgress(ClusterRun run, HealthyMajority majority)
{
    public const string Check = "liveness.majority-without-progress";
    public const string CaughtUpWithoutWrites = "cluster.caught-up-without-writes";
    public const string CaughtUpDuringWrites = "cluster.caught-up-during-writes";

    private const int ElectionsMax = 20;
    private const int ExcusedElectionsMax = 4;
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private ClusterUnderTest Cluster => run.Cluster;

    /// <summary>Each client must complete this many operations.</summary>
    public async Task ServeAsync(IReadOnlyList<RecordingClient> clients, int operations)
    {
        (RecordingClient Client, long Goal)[] goals = [.. clients.Select(client => (client, client.Acknowledged + operations))];
        bool isServed = await UntilAsync(
            Check, FindWaitingClient, () => goals.Sum(static one => Math.Min(one.Client.Acknowledged, one.Goal)));
        run.Platform.Probes.Sometimes(isServed, ClusterProbes.ServedByMajority);

        string? FindWaitingClient()
        {
            // A client that has reached its goal waits, so that it does not make the run expensive.
            Array.ForEach(goals, static one => one.Client.IsHeld = one.Client.Acknowledged >= one.Goal);
            int waiting = Array.FindIndex(goals, static one => !one.Client.IsHeld);
            return waiting < 0 ? null : $"client {waiting + 1} receives no acknowledgements";
        }
    }

    /// <summary>Each client must receive two more responses. The first may belong to a request from before the outage.</summary>
    public Task RequireAnswersAsync(string check, string client, Func<IEnumerable<long>> answers)
    {
        long[] before = [.. answers()];
        return UntilAsync(
            check, () => answers().Zip(before).Any(static one => one.First < one.Second + 2) ? $"{client} is not served" : null);
    }

    /// <summary>Each member must apply what is committed, and commit or drop the rest of its log. Then a read must be answered.</summary>
    public async Task CatchUpWithoutWritesAsync(SteadyClient reader)
    {
        long answered = reader.Answered;
        if (await UntilAsync("liveness.lags-without-writes", () => majority.Members.Select(FindLag).OfType<string>().FirstOrDefault()))
        {
            run.Platform.Probes.Reachable(CaughtUpWithoutWrites);
            await reader.ReadDuringAsync(() => UntilAsync(
                "liveness.no-read-without-writes", () => reader.Answered > answered ? null : "it answers no read while nobody writes"));
        }

        string? FindLag(ClusterNode node)
        {
            ulong goal = Math.Max(Cluster.Commits.Newest, Cluster.Logs.LastOf(node.Id).Index);
            return HasApplied(node, goal) ? null : $"n{node.Id} does not apply entry {goal} while nobody writes";
        }
    }

    /// <summary>
    /// Each member must once have applied what was committed a moment ago. The goal moves with the writes, because a member that installs
    /// one outdated snapshot after another reaches every fixed goal.
    /// </summary>
    public Task CatchUpDuringWritesAsync(SteadyClient writer)
    {
        long answered = writer.Answered;
        ulong goal = ulong.MaxValue;
        var caughtUp = new HashSet<ClusterNode>();
        return writer.WriteDuringAsync(async () =>
            run.Platform.Probes.Sometimes(await UntilAsync("liveness.lags-during-writes", FindLag), CaughtUpDuringWrites));

        string? FindLag()
        {
            if (writer.Answered > answered)
            {
                caughtUp.UnionWith(majority.Members.Where(node => HasApplied(node, goal)));
                (answered, goal) = (writer.Answered, Cluster.Commits.Newest);
            }

            return caughtUp.Count == 0 ? "a new client's writes are not acknowledged"
                : majority.Members.Except(caughtUp).Select(static node => $"n{node.Id} never catches up with the writes").FirstOrDefault();
        }
    }

    private static bool HasApplied(ClusterNode node, ulong index) => node.Machine.IsOn && node.State?.AppliedIndex >= index;

    /// <summary>Waits until no problem is left. Returns false if Raft has promised no progress for some election timeouts.</summary>
    /// <param name="check">Name of the violation.</param>
    /// <param name="findProblem">Describes what is still missing; null if nothing is.</param>
    /// <param name="progress">Returns a number whose change restarts the timeout.</param>
    public async Task<bool> UntilAsync(string check, Func<string?> findProblem, Func<long>? progress = null)
    {
        run.BeginWait();
        var watch = new ProgressWatch(
            Cluster.World, check, run.Plan.LivenessLimit + (run.Plan.ElectionTimeout * ElectionsMax),
            () => $"{findProblem()}; {majority.Describe(Cluster.World)}");
        for (TimeSpan excused = TimeSpan.Zero; excused < run.Plan.ElectionTimeout * ExcusedElectionsMax;)
        {
            if (findProblem() is null)
            {
                return true;
            }

            bool mustProgress = majority.MustProgress;
            excused += mustProgress ? TimeSpan.Zero : PollInterval;
            watch.Observe(mustProgress, progress?.Invoke() ?? 0);
            run.Programs.RestartFailed();
            foreach (ClusterNode node in Cluster.Nodes.Where(static node => !node.Machine.IsOn && !node.IsHeldDown))
            {
                node.Boot();
            }

            await run.Platform.Clock.DelayAsync(PollInterval, CancellationToken.None);
        }

        return !Exemptions.NoProgressPromised.AppliesIf(true, Cluster.World);
    }
}
