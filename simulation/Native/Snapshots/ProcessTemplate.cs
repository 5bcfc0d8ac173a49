using System.Globalization;
using SimGraph.Hosting.Linux.Files;
using SimGraph.Hosting.Native.Files;
using SimGraph.Hosting.Native.Tracing;

namespace SimGraph.Hosting.Native.Snapshots;

/// <summary>An untraced, sleeping fork of a native process. A copy of the simulator attaches to it, and makes it fork again.</summary>
internal sealed class ProcessTemplate(NativeProcess process) : IDisposable
{
    // The kernel kills the template when the thread of this tracer ends.
    private readonly Tracer _tracer = process.Program.Tracer.Retain();

    // The leader comes last.
    private readonly List<(Tracee Thread, Tracee.SavedThread State)> _threads = [];
    private readonly List<(int Descriptor, long Offset)> _files = [];
    private List<SavedMapping> _mappings = [];
    private int _id;
    private long _silent;

    /// <summary>Forks the process, which does not notice that.</summary>
    /// <exception cref="TracingException">The process cannot be copied now.</exception>
    public void Take(SavedMemory memory) => _tracer.Run(() =>
    {
        Tracee leader = process.Leader!;
        Tracee[] threads = [.. process.Threads.Select(static one => one.Tracee).Where(one => one.IsAlive && one != leader), leader];
        if (!Array.TrueForAll(threads, static thread => thread.IsAtCall))
        {
            throw new TracingException($"a thread of {process.Name} is between two calls");
        }

        try
        {
            Array.ForEach(threads, thread => _threads.Add((thread, thread.Save())));
            Prepare(leader.Clone(isThread: false), memory);
        }
        finally
        {
            _threads.ForEach(static saved => saved.Thread.Restore(saved.State));
        }
    });

    /// <summary>In a copy of the simulator: gives the simulated process a new real one, in the saved state.</summary>
    public void Copy() => _tracer.Run(() =>
    {
        RealKernel.ShareProcessorWith(_id);
        var template = new Tracee(_tracer, _id, _id);
        RealKernel.Require(template.Attach(), $"attaching to {process.Name}");
        Tracee copy = template.Clone(isThread: false);
        template.DetachReading(_silent);
        copy.Require("close", _silent);
        _files.ForEach(file => copy.Require("lseek", file.Descriptor, file.Offset));
        _mappings.ForEach(mapping => mapping.Restore(copy));
        _threads.ForEach(saved => saved.Thread.MoveTo(saved.Thread == process.Leader ? copy : copy.Clone(isThread: true), saved.State));
    });

    public void Dispose()
    {
        RealKernel.EndChild(_id);
        _tracer.Release();
    }

    private static long SizeOf(IEnumerable<MemoryMaps.Mapping> mappings) => mappings.Sum(static one => one.End - one.Start);

    private void Prepare(Tracee template, SavedMemory memory)
    {
        const int SignalAtEndOfParent = 1, AllowsTracer = 0x5961_6D61;
        _id = template.Id;
        MemoryMaps.Mapping[] mappings = MemoryMaps.Of(_id);
        if (SizeOf(mappings) != SizeOf(MemoryMaps.Of(process)))
        {
            throw new TracingException($"{process.Name} excludes memory from forks");
        }

        _mappings = memory.Unsaved(mappings).ConvertAll(mapping => new SavedMapping(template, mapping, _tracer.Pages, memory));
        SaveOffsets(template);
        _silent = template.Require("eventfd2");
        if (_silent is < NativeProcess.FirstRealDescriptor or >= NativeProcess.FirstDescriptor)
        {
            throw new TracingException($"{process.Name} has no free real descriptor");
        }

        // Only a kernel with Yama knows the second call.
        template.Require("prctl", SignalAtEndOfParent, Signals.Kill);
        _ = template.Call(CallNames.NumberOf("prctl"), AllowsTracer, RealKernel.Call("getpid"));
        template.DetachReading(_silent);
    }

    // All forks share the offsets of their real files.
    private void SaveOffsets(Tracee template)
    {
        const int FromCurrent = 1;
        foreach (int descriptor in RealFiles.Names($"/proc/{_id}/fd").Select(static name => int.Parse(name, CultureInfo.InvariantCulture)))
        {
            if (descriptor >= NativeProcess.FirstRealDescriptor)
            {
                _files.Add((descriptor, template.Require("lseek", descriptor, 0, FromCurrent)));
            }
        }
    }
}
