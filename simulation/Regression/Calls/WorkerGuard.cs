namespace SimGraph.Regression.Calls;

// Each copy of a request may queue work, and nothing tells when that is done. It may begin after the test has ended. So the guard stays
// active for the life of its host, unless a later test declares the databases disposable.

/// <summary>Keeps the workers of one host, and the tasks that copies have started, from writing to undeclared databases.</summary>
internal sealed class WorkerGuard
{
    private volatile bool _isActive;

    public bool IsActive
    {
        get => _isActive;
        set => _isActive = value;
    }

    public static InconclusiveException RefusalOf(string database) => new(
        $"A worker writes to {database}, which is not in memory, and each copy of a request may make it write again. If all databases "
        + "of the application exist only for tests, or the writer is a parallel test, set DisposableDatabase = true.");

    /// <summary>Throws if a call of a worker must not be sent.</summary>
    public void Check(DatabaseCall call)
    {
        if (IsActive && call.FindDurableWrite() is not null)
        {
            throw RefusalOf(call.Dialect.NameOf(call.Connection));
        }
    }
}
