// Crash tests of the graph store. After every crash, the store holds exactly the graph after a prefix of the logged commands, including
// every acknowledged one. Adjacency, indexes, counters and the digest always match the elements. A refused command and a failed read have
// no effect. A snapshot never changes. Every command applies, however low the limits of memory are, and stays within them.

using SimGraph.Properties.Storage.Graph.Model;
using SimGraph.Properties.Tracing;
using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Storage.Graph;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Storage.Graph;

/// <summary>Runs commands, singly or in groups, between flushes, compactions, log truncations and snapshots.</summary>
internal sealed class GraphWorkload(GraphPlan plan) : IStorageWorkload
{
    private const int CommandsAfterCheck = 2;

    // On average, one check in DenseInterval applies DenseCommands additional commands.
    private const int DenseInterval = 16;
    private const int DenseCommands = 60;
    private const int ChoicesOfDense = 32;

    // On average, one check in DamageInterval ends by damaging the store.
    private const uint DamageInterval = 4;
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(20);
    private GraphExpectation _expectation = GraphExpectation.Nothing(plan.Limits ?? CommandLimits.Default);
    private WorkloadTrace? _trace;
    private GraphState _model = null!;
    private LsmSnapshot? _snapshot;
    private GraphState? _snapshotModel;

    public object CaptureExpectation() => _expectation;

    public string Operations => string.Join("; ", plan.Steps);

    public string Describe() => $"graph with {plan}";

    public void Adopt(object expectation) => _expectation = (GraphExpectation)expectation;

    public async Task RunAsync(IPlatform platform, CancellationToken stop)
    {
        _trace = WorkloadTrace.Of(platform);
        await using var scope = new TaskScope(platform.Tasks, "workload");
        using var prompt = new Promptness("graph", platform, stop);
        LoggedGraph graph;
        try
        {
            graph = await LoggedGraph.OpenAsync(platform, scope, plan.Continuing(_expectation), stop, prompt);
        }
        catch (Exception exception) when (LoggedGraph.IsExplained(exception, stop))
        {
            // A disk fault or a stop prevented the open, so the expectation is unchanged.
            return;
        }

        try
        {
            _model = _expectation.ModelAt(graph.Applied);
            _expectation = GraphExpectation.At(_model, graph.Applied);
            await prompt.CallAsync("the first comparison", () => GraphComparison.CompareAsync(_model, graph.Store, stop));
            foreach (GraphStep step in plan.Steps)
            {
                if (stop.IsCancellationRequested)
                {
                    break;
                }

                // Steps that write to the log have no timeout.
                await (step.Kind is GraphStepKind.Commands or GraphStepKind.Bulk or GraphStepKind.Truncate
                    ? PerformAsync(platform, graph, step, stop)
                    : prompt.CallAsync(step.Kind, () => PerformAsync(platform, graph, step, stop)));
            }
        }
        catch (Exception exception) when (LoggedGraph.IsExplained(exception, stop))
        {
            // Commands that were logged but not acknowledged may or may not survive.
        }
        finally
        {
            _snapshot?.Dispose();
            await graph.StopAsync();
        }
    }

    public async Task CheckAsync(IPlatform platform, object expectation, CancellationToken stop)
    {
        var expected = (GraphExpectation)expectation;
        var trace = WorkloadTrace.Of(platform);
        GraphState model;
        ulong applied;
        UInt128 digest;
        await using (var scope = new TaskScope(platform.Tasks, "check"))
        {
            LoggedGraph graph = await LoggedGraph.OpenAsync(platform, scope, plan.Continuing(expected), stop);
            model = expected.ModelAt(graph.Applied);
            await GraphComparison.CompareAsync(model, graph.Store, stop);
            for (int i = 0; i < CommandsAfterCheck; i++)
            {
                GraphCommand command = Make([i * 5, 1, 3, i + 11, 2, 7, 1], model);
                await graph.LogAsync(command);
                trace?.Acknowledged(GraphText.Of(command));
                await ApplyAsync(graph, model, command, stop);
            }

            await ApplyDenseAsync(graph, model, platform.Random.Get("graph.dense"), trace, stop);
            applied = graph.Applied;
            digest = graph.Store.Digest;
            await graph.StopAsync();
        }

        await using var second = new TaskScope(platform.Tasks, "check-again");
        LoggedGraph again = await LoggedGraph.OpenAsync(platform, second, plan.Continuing(expected), stop);
        if (again.Applied != applied)
        {
            throw new StorageViolationException(
                "graph.acknowledged-lost", $"after a stop at {applied} the store opens at {again.Applied}");
        }

        if (again.Store.Digest != digest)
        {
            throw new StorageViolationException(
                "graph.digest", $"after a stop with digest {digest:x32} the store opens with {again.Store.Digest:x32}");
        }

        await GraphComparison.CompareAsync(model, again.Store, stop);
        if (digest % DamageInterval == 0)
        {
            await GraphDamage.CheckNoticedAsync(again, (ulong)(digest / DamageInterval) >> 1, stop);
        }

        await again.StopAsync();
    }

    /// <summary>A plan has few commands, because each one adds many crash points. This covers sequences that need many commands.</summary>
    private static async Task ApplyDenseAsync(
        LoggedGraph graph, GraphState model, Random random, WorkloadTrace? trace, CancellationToken stop)
    {
        int commands = random.Next(DenseInterval) == 0 ? DenseCommands : 0;
        for (int i = 1; i <= commands; i++)
        {
            GraphCommand command = MakerOf([.. Enumerable.Range(0, ChoicesOfDense).Select(_ => random.Next())], model).MakeDense();
            await graph.LogAsync(command);
            trace?.Acknowledged(GraphText.Of(command));
            await ApplyAsync(graph, model, command, stop);
        }
    }

    private static GraphCommand Make(int[] numbers, GraphState model) => MakerOf(numbers, model).Make();

    private static CommandMaker MakerOf(int[] numbers, GraphState model) =>
        new(numbers, [.. model.ListNodes().Select(static node => node.Id)], [.. model.ListEdges().Select(static edge => edge.Id)]);

    private static async Task ApplyAsync(LoggedGraph graph, GraphState model, GraphCommand command, CancellationToken stop)
    {
        GraphOutcome outcome = await graph.ApplyAsync(command, stop);
        GraphOutcome expected = model.Apply(command, graph.Applied);
        if (!expected.Equals(outcome))
        {
            throw new StorageViolationException(
                "graph.outcome", $"command {graph.Applied}, {command}: the store returned {outcome}, the model {expected}");
        }
    }

    private async Task PerformAsync(IPlatform platform, LoggedGraph graph, GraphStep step, CancellationToken stop)
    {
        switch (step.Kind)
        {
            case GraphStepKind.Commands:
                // All commands are built from the graph before the group, so earlier ones can cause later ones to be refused.
                await PerformAsync(graph, [.. step.Choices.Select(numbers => Make(numbers, _model))], stop);
                break;
            case GraphStepKind.Bulk:
                await PerformAsync(graph, [CommandMaker.MakeBulk(step.Choices[0][0])], stop);
                break;
            case GraphStepKind.Transfer:
                bool isOfSnapshot = _snapshot is not null && step.Choices[0][0] % 2 == 0;
                await new GraphTransfer(
                    platform, isOfSnapshot ? _snapshotModel! : _model, graph.Store, isOfSnapshot ? _snapshot : null, step.Choices[0])
                        .CheckAsync(stop);
                break;
            case GraphStepKind.Flush or GraphStepKind.Compact:
                await FlushAsync(platform, graph, step.Kind, stop);
                break;
            case GraphStepKind.Truncate:
                await graph.TruncateAsync();
                break;
            case GraphStepKind.TakeSnapshot:
                _snapshot?.Dispose();
                _snapshot = graph.Tree.TakeSnapshot();
                _snapshotModel = _expectation.ModelAt(graph.Applied);
                break;
            case GraphStepKind.CheckSnapshot when _snapshot is not null:
                await GraphComparison.AskAllAsync(_snapshotModel!, graph.Store, _snapshot, stop);
                _snapshot.Dispose();
                _snapshot = null;
                break;
            case GraphStepKind.Verify:
                await GraphComparison.CompareAsync(_model, graph.Store, stop);
                break;
        }
    }

    private async Task PerformAsync(LoggedGraph graph, GraphCommand[] commands, CancellationToken stop)
    {
        var appends = new Task[commands.Length];
        for (int i = 0; i < commands.Length; i++)
        {
            // Update the expectation first, because the call may start writing immediately.
            _expectation = _expectation with { Commands = _expectation.Commands.Add(commands[i]) };
            appends[i] = graph.LogAsync(commands[i]);
        }

        Exception? failure = null;
        for (int i = 0; i < commands.Length; i++)
        {
            try
            {
                await appends[i];
                _expectation = failure is null ? _expectation with { Certain = _expectation.Certain + 1 } : _expectation;
                _trace?.Acknowledged(GraphText.Of(commands[i]));
            }
            catch (Exception exception)
            {
                failure ??= exception;
            }

            if (failure is null)
            {
                try
                {
                    await ApplyAsync(graph, _model, commands[i], stop);
                }
                catch (Exception exception)
                {
                    failure = exception;
                }
            }
        }

        if (failure is not null)
        {
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(failure);
        }
    }

    private static async Task FlushAsync(IPlatform platform, LoggedGraph graph, GraphStepKind kind, CancellationToken stop)
    {
        using Deadline deadline = Deadline.After(platform.Clock, FlushTimeout, stop);
        try
        {
            if (kind == GraphStepKind.Flush)
            {
                await graph.Tree.FlushAsync(deadline.Token);
            }
            else
            {
                await graph.Tree.CompactAsync(LsmRange.All, deadline.Token);
            }
        }
        catch (OperationCanceledException) when (deadline.Expired)
        {
            // The disk is full or keeps failing. The workload skips this step.
        }
    }
}
