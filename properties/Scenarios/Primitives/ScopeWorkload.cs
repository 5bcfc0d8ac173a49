using SimGraph.Runtime;
using SimGraph.Runtime.Tasks;
using SimGraph.Runtime.Time;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Properties.Primitives;

/// <summary>Starts tasks of all kinds in a tree of scopes while parts of the tree are being stopped.</summary>
internal sealed class ScopeWorkload(World world, Machine machine, IPlatform platform, bool isPunctual)
    : PrimitiveWorkload(world, machine, platform, "scope")
{
    internal const string LateProbe = "primitives.scope.late";
    private const int DepthMax = 3;
    private const int TasksMax = 24;
    private static readonly TimeSpan EndTimeout = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Forever = TimeSpan.FromDays(1);
    private readonly List<ModelScope> _scopes = [];
    private RecordingHost _host = new(platform.Tasks);
    private int _tasks;
    private int _reports;

    public override async Task RunAsync()
    {
        _host = new RecordingHost(Platform.Tasks);
        _scopes.Clear();
        _tasks = 0;
        _reports = 0;
        var root = new ModelScope(new TaskScope(_host, "root"), parent: null);
        _scopes.Add(root);
        await UseAsync(2 + Draw(3), _ => ActAsync());
        await StopAsync(root, EndTimeout);
        Check(root.IsClosed && !root.Alive.Any() && root.Scope.SnapshotAlive().Count == 0, "a stopped root must have no live tasks");
        await StopAsync(root, EndTimeout);
        Run(root);
        CreateChild(root);
        Check(_host.Reports.Count == _reports, $"{_host.Reports.Count} failures were reported instead of {_reports}");
    }

    private async Task ActAsync()
    {
        for (int left = 2 + Draw(8); left > 0; left--)
        {
            await PauseAsync();
            ModelScope scope = _scopes[Draw(_scopes.Count)];
            switch (Draw(8))
            {
                case 0:
                    CreateChild(scope);
                    break;
                case 1 when scope.Parent is not null || Percent(20):
                    await StopAsync(scope, DrawLimit());
                    break;
                case 2 when !scope.IsClosed && Percent(50):
                    scope.AddFailingCallback();
                    break;
                default:
                    Run(scope);
                    break;
            }

            CheckScope(scope);
        }
    }

    private void CheckScope(ModelScope scope)
    {
        Check(
            scope.Scope.Stopping.IsCancellationRequested == scope.IsClosed,
            $"{scope.Scope.Path} {(scope.IsClosed ? "was" : "was not")} stopped, but its token disagrees");
        Exception? failure = scope.Scope.FirstFailure;
        bool fits = scope.CallbackFailedFirst ? failure is AggregateException : failure == scope.FirstFailure;
        Check(fits, $"{scope.Scope.Path} keeps {failure?.GetType().Name ?? "no failure"} but saw "
            + $"{(scope.CallbackFailedFirst ? "a callback fail" : scope.FirstFailure?.GetType().Name ?? "none")} first");
        CheckAlive(scope, scope.Scope.SnapshotAlive());
    }

    private void CheckAlive(ModelScope scope, IReadOnlyList<ScopedTask> alive)
    {
        ScopedTask[] expected = [.. scope.Alive.Select(static task => task.Started!)];
        Check(
            alive.Count == expected.Length && expected.All(alive.Contains),
            $"{alive.Count} tasks of {scope.Scope.Path} are reported alive instead of {expected.Length}");
    }

    private void CreateChild(ModelScope scope)
    {
        if (scope.Scope.Path.Count(static letter => letter == '/') >= DepthMax)
        {
            return;
        }

        bool refused = false;
        try
        {
            _scopes.Add(scope.AddChild(scope.Scope.CreateChild("child")));
        }
        catch (ScopeStoppedException)
        {
            refused = true;
        }

        Check(refused == scope.IsClosed, $"a child of {scope.Scope.Path} was unexpectedly {(refused ? "refused" : "created")}");
    }

    private async Task StopAsync(ModelScope scope, TimeSpan timeout)
    {
        TimeSpan from = Now;
        _reports += scope.Close(from);
        StopTimeoutException? late = null;
        try
        {
            await scope.Scope.StopAsync(timeout);
        }
        catch (StopTimeoutException exception)
        {
            late = exception;
        }

        if (late is null)
        {
            TimeSpan expected = scope.LastEnd > from ? scope.LastEnd : from;
            Check(!scope.Alive.Any(), $"{scope.Scope.Path} has stopped while {scope.Alive.Count()} of its tasks are running");
            Check(
                !isPunctual || Now == expected,
                $"{scope.Scope.Path} has stopped {(Now - expected).TotalMilliseconds} ms after its last task");
        }
        else
        {
            Reached(LateProbe);
            Check(
                isPunctual ? Now == from + timeout : Now >= from + timeout,
                $"the stop of {scope.Scope.Path} timed out {(Now - from - timeout).TotalMilliseconds} ms late");
            Check(scope.Alive.Any(), $"the stop of {scope.Scope.Path} timed out with no task alive");
            CheckAlive(scope, late.Alive);
        }
    }

    private void Run(ModelScope scope)
    {
        if (_tasks >= TasksMax)
        {
            return;
        }

        var task = new ModelTask();
        string name = $"task-{++_tasks}";
        PlannedException? refusal = Percent(5) ? new PlannedException() : null;
        bool refused = false;
        _host.RefusesNext = refusal;
        scope.Add(task);
        try
        {
            task.Started = scope.Scope.Run(name, token => WorkAsync(scope, task, token));
        }
        catch (ScopeStoppedException)
        {
            scope.Remove(task);
            refused = true;
        }
        catch (PlannedException thrown)
        {
            scope.Remove(task);
            Check(thrown == refusal, "Run must throw the host's refusal");
            refusal = null;
        }

        bool asked = refusal != _host.RefusesNext || refusal is null;
        _host.RefusesNext = null;
        Check(asked || refused, "a task that a host refuses must not start");
        Check(refused == scope.IsClosed, $"a task of {scope.Scope.Path} was unexpectedly {(refused ? "refused" : "started")}");
        if (task.Started is { } started)
        {
            Check(
                started.Path == $"{scope.Scope.Path}/{name}" && started.StartedAt == Platform.Clock.Elapsed(),
                $"{started} has the wrong path or start time");
        }
    }

    private async Task WorkAsync(ModelScope scope, ModelTask task, CancellationToken stopping)
    {
        Exception? ended = null;
        try
        {
            await WorkAsync(scope, stopping);
        }
        catch (Exception exception) when (exception is PlannedException or OperationCanceledException)
        {
            ended = exception;
            throw;
        }
        finally
        {
            Exception? failure = ended is OperationCanceledException && scope.IsClosed ? null : ended;
            task.End(Now);
            if (failure is not null)
            {
                _reports++;
                scope.Failed(failure);
            }
        }
    }

    private async Task WorkAsync(ModelScope scope, CancellationToken stopping)
    {
        switch (Draw(10))
        {
            case 0:
                return;
            case 1:
                throw new PlannedException();
            case 2:
                await PauseAsync();
                throw new PlannedException();
            case 3:
                await PauseAsync();
                throw new OperationCanceledException("planned");
            case 4:
                // Ignores the stop request.
                await PauseAsync(millisecondsMax: 20);
                return;
            case 5:
                await PauseAsync();
                Run(scope);
                CreateChild(scope);
                return;
            case 6:
                // Ignores the stop request, and may end at the very instant at which a stop times out.
                await Platform.Clock.DelayAsync(DrawLimit(), CancellationToken.None);
                return;
            case 7:
                await WaitForStopAsync(scope, stopping);
                await PauseAsync();
                return;
            default:
                await WaitForStopAsync(scope, stopping);
                stopping.ThrowIfCancellationRequested();
                return;
        }
    }

    private async Task WaitForStopAsync(ModelScope scope, CancellationToken stopping)
    {
        TimeSpan from = Now;
        try
        {
            await Platform.Clock.DelayAsync(Forever, stopping);
        }
        catch (OperationCanceledException)
        {
            TimeSpan expected = scope.StopRequestedAt > from ? scope.StopRequestedAt : from;
            Check(
                scope.IsClosed && (!isPunctual || Now == expected),
                $"a task of {scope.Scope.Path} observed the stop {(Now - expected).TotalMilliseconds} ms late");
        }
    }
}
