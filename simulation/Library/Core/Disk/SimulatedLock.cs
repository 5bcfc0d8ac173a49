using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>A lock on a file of a simulated disk.</summary>
internal sealed class SimulatedLock : IAsyncDisposable
{
    private readonly Scheduler _scheduler;
    private readonly OpenHandle _handle;
    private readonly string _path;

    internal SimulatedLock(Scheduler scheduler, OpenHandle handle, string path)
    {
        _scheduler = scheduler;
        _path = path;
        _handle = handle;
        handle.Enter(path);
    }

    public ValueTask DisposeAsync()
    {
        _handle.Close();
        return _scheduler.ClosedAsync("closes", _path);
    }
}
