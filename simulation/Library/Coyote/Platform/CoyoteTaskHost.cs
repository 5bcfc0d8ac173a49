using System.Collections.Immutable;
using Microsoft.Coyote.Specifications;
using SimGraph.Coyote.Hooks;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Coyote.Platform;

/// <summary>Runs bodies as tasks that Coyote controls. A failed task fails the schedule, unless the scenario expects failures.</summary>
internal sealed class CoyoteTaskHost(TimeProvider clock, bool failuresExpected = false) : ITaskHost
{
    private ImmutableList<ScopedTask> _started = [];
    private int _failures;

    public TimeProvider Clock => clock;

    internal int Failures => Volatile.Read(ref _failures);

    internal IEnumerable<ScopedTask> Alive => _started.Where(task => !task.Completion.IsCompleted);

    public Task StartAsync(ScopedTask task, Func<Task> body)
    {
        // Unlike a lock, this adds no scheduling point.
        ImmutableInterlocked.Update(ref _started, static (started, added) => started.Add(added), task);
        return Task.Run(body);
    }

    public void ReportFailure(ScopedTask task, Exception exception)
    {
        Interlocked.Increment(ref _failures);
        if (!failuresExpected)
        {
            Specification.Assert(false, "{0} failed: {1}", task, FailureText.Of(exception));
        }
    }
}
