using System.Runtime.InteropServices;

namespace SimGraph.Simulation.Interception.Native;

/// <summary>The open handles that the packages of one process have created.</summary>
internal sealed class NativeHandles
{
    private const int PruneAtLeast = 64;

    private readonly List<SafeHandle> _handles = [];
    private int _pruneAt = PruneAtLeast;

    public void Add(SafeHandle handle)
    {
        if (_handles.Count == _pruneAt)
        {
            _handles.RemoveAll(static one => one.IsClosed);
            _pruneAt = Math.Max(PruneAtLeast, 2 * _handles.Count);
        }

        _handles.Add(handle);
    }

    /// <summary>Makes a later use of a handle throw, where it would reach memory that has been freed.</summary>
    public void Invalidate() => _handles.ForEach(static handle => handle.SetHandleAsInvalid());
}
