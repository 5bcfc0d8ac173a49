namespace SimGraph.Simulation.Kernel.Interception;

/// <summary>Lets .NET behave as usual on this thread, also in its waits, until it is disposed.</summary>
internal readonly ref struct RealScope
{
    private readonly PatchedRuntime.Scope _run = PatchedRuntime.Use(null);
    private readonly SynchronizationContext? _context = SynchronizationContext.Current;

    public RealScope() => SynchronizationContext.SetSynchronizationContext(null);

    public void Dispose()
    {
        SynchronizationContext.SetSynchronizationContext(_context);
        _run.Dispose();
    }
}
