using SimGraph.Properties.Cluster.Checkers;
using SimGraph.Replication.Fanout.Following;
using SimGraph.Replication.StateMachine;
using SimGraph.Runtime;
using SimGraph.Runtime.Concurrency;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Phases;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Log;

namespace SimGraph.Properties.Cluster.Workloads.Replicas;

/// <summary>The program of a read replica's machine, with a reader that queries the replica continuously.</summary>
internal sealed class FanoutFollower(
    World world, Machine machine, ReadReplicaOptions options, FanoutChecker checker, IReadOnlyList<WriterHistory> writers)
    : IMachineProgram
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(200);
    private ReplicatedStateMachine? _state;

    public Machine Machine => machine;

    public bool MayLoseDisk => true;

    public ReadReplica? Replica { get; private set; }

    /// <summary>The index applied by the running process.</summary>
    public ulong AppliedIndex { get; private set; }

    /// <summary>The highest index applied by any process of this machine.</summary>
    public ulong HighestIndex { get; private set; }

    /// <summary>The reader's latest results: for each writer, the index of the state and the counter's value.</summary>
    public IReadOnlyList<(ulong At, long Value)> Answers { get; private set; } = [];

    /// <summary>The number of states that all processes of this machine have installed.</summary>
    public int StatesInstalled { get; private set; }

    /// <summary>The members' newest entry at the moment when the last state was installed.</summary>
    public ulong NewestAtInstall { get; private set; }

    public string Describe() => !machine.IsOn ? $"{machine.Name}: down"
        : Replica?.Status is not { } status ? $"{machine.Name}: starting"
        : $"{machine.Name}: read replica of {status.Source}; applied up to {status.Applied.Index}, knows of entry {status.Known}; "
            + $"its health is {status.Health}{((status.Obstacle ?? status.Conflict) is { } reason ? $": {reason}" : null)}";

    public void Boot()
    {
        Replica = null;
        _state = null;
        AppliedIndex = 0;
        Answers = [];
        machine.Boot(RunAsync);
    }

    private async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        var replica = new ReadReplica(platform, options, new Observer(this));
        var reader = new TaskScope(platform.Tasks, "reader");
        var copy = new DurableCopy(machine);
        await HostedPrograms.RunAsync(
            platform,
            async () =>
            {
                await replica.StartAsync(stop);
                Replica = replica;
                reader.Run("read", token => ReadAsync(platform, replica, copy, token));
                await HostedPrograms.UntilEitherAsync(replica.Completion, stop);
            },
            async random =>
            {
                if (Replica is { Completion.IsFaulted: true } && writers.Count > 0)
                {
                    // A failed replica must not leave a caller waiting, even before it is stopped.
                    await TryAskAsync(replica, writers[0], Uninterrupted.Token);
                }

                if (random.Next(2) == 0)
                {
                    // Stop the replica while the reader is still querying it.
                    await StopAsync(() => HostedPrograms.StopAsync(replica.StopAsync, random));
                }

                await reader.StopAsync();
                await StopAsync(replica.StopAsync);
                StateChecks.RequireReleased(machine, _state);
            },
            stop);

        Task StopAsync(Func<Task> end) =>
            copy.StopAsync(end, () => Replica is { Completion.IsFaulted: false } ? _state : null, platform.Clock, options.StopLimit);
    }

    private async Task ReadAsync(IPlatform platform, ReadReplica replica, DurableCopy copy, CancellationToken cancellationToken)
    {
        ulong last = 0;
        while (true)
        {
            await platform.Clock.DelayAsync(AskInterval, cancellationToken);
            var answers = new List<(ulong At, long Value)>();
            foreach (WriterHistory writer in writers)
            {
                ReplicaAnswer? answer = await TryAskAsync(replica, writer, cancellationToken);
                if (answer is null)
                {
                    return;
                }

                if (answer.At.Index < last)
                {
                    world.Fail(
                        ViolationClass.Safety, "fanout.answers-went-back",
                        $"{machine.Name} answered a read from its state at entry {last}, and a later one at entry {answer.At.Index}");
                }

                last = answer.At.Index;
                answers.Add((last, writer.Read(machine.Name, answer)));
            }

            Answers = answers;
            copy.Observe(_state, AskInterval);
        }
    }

    private static async Task<ReplicaAnswer?> TryAskAsync(ReadReplica replica, WriterHistory writer, CancellationToken cancellationToken)
    {
        try
        {
            return await replica.AskAsync(writer.Query, cancellationToken);
        }
        catch (ObjectDisposedException)
        {
            return null;
        }
    }

    private void Reached(ReplicatedStateMachine state, string how)
    {
        _state = state;
        AppliedIndex = state.AppliedIndex;
        HighestIndex = Math.Max(HighestIndex, AppliedIndex);
        checker.Reached(machine.Name, state, how);
    }

    private void Installed(ReplicatedStateMachine state)
    {
        StatesInstalled++;
        NewestAtInstall = checker.Newest;
        Reached(state, "installing a state that it has received in chunks");
    }

    private sealed class Observer(FanoutFollower follower) : IReadReplicaObserver
    {
        public void Started(ReplicatedStateMachine state) => follower.Reached(state, "recovering the state from its disk");

        public void Applied(LogEntry entry, ReplicatedStateMachine state)
        {
            if (entry.Index != follower.AppliedIndex + 1)
            {
                follower.Fail(entry.Index);
            }

            follower.Reached(state, "applying an entry that it has received");
        }

        public void StateInstalled(LogPosition position, ReplicatedStateMachine state) => follower.Installed(state);
    }

    private void Fail(ulong index) => world.Fail(
        ViolationClass.Safety, "fanout.not-in-order",
        $"{machine.Name} applied entry {index} after entry {AppliedIndex}",
        index > AppliedIndex
            ? "a read replica that sees a gap fetches the missing entries before it applies a later one."
            : "a read replica ignores an entry that it has already applied.");
}
