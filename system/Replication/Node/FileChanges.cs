// Changes files for the event loop, each time on a separate task. Operations that the loop has started may read from the disk on the loop's
// task in the meantime, and a task that changes files must do nothing else.

using System.Runtime.ExceptionServices;
using SimGraph.Runtime.Tasks;

namespace SimGraph.Replication.Node;

/// <summary>Changes files while other operations run concurrently with the event loop.</summary>
internal sealed class FileChanges(TaskScope scope)
{
    /// <summary>Makes a change and waits for it.</summary>
    /// <exception cref="ScopeStoppedException">The node has stopped: nothing was changed.</exception>
    /// <exception cref="Exception">The exception that the change threw.</exception>
    public async Task MakeAsync(string name, Func<CancellationToken, Task> change)
    {
        ExceptionDispatchInfo? failure = null;
        ScopedTask making = scope.Run(name, async cancellationToken =>
        {
            try
            {
                await change(cancellationToken);
            }
#pragma warning disable CA1031 // Rethrown on the event loop.
            catch (Exception exception)
#pragma warning restore CA1031
            {
                failure = ExceptionDispatchInfo.Capture(exception);
            }
        });
        await making.Completion;
        failure?.Throw();
    }
}
