using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Trace;

namespace SimGraph.Simulation.Disk;

/// <content>What people and other programs do to the files of a process. It takes effect at once, and is durable.</content>
public sealed partial class SimulatedDisk
{
    /// <summary>Copies a folder as its readers see it now, like a snapshot of a volume. By default, it copies the whole disk.</summary>
    public FolderCopy Copy(string folder = "")
    {
        DiskPath.Check(folder, allowRoot: true);
        return new FolderCopy(folder, Image.CopyOf(folder));
    }

    /// <summary>
    /// Replaces the content of a folder with its older copy. A process that runs meanwhile keeps its open files, which have no name any
    /// more. A copy can be restored repeatedly, and on any disk.
    /// </summary>
    public void Restore(FolderCopy copy)
    {
        ArgumentNullException.ThrowIfNull(copy);
        Image.Replace(copy.Path, copy.Content);
        ReportTampering("disk.rollback", copy.Path);
    }

    /// <summary>Deletes a file, or a folder with its content. Open files stay usable. Returns false if the path does not exist.</summary>
    public bool Delete(string path)
    {
        DiskPath.Check(path);
        bool exists = Image.Erase(path);
        if (exists)
        {
            ReportTampering("disk.deleted", path);
        }

        return exists;
    }

    /// <summary>Deletes one of the files, or of the folders that hold them.</summary>
    internal void DeleteAny(int ordinal)
    {
        IReadOnlyList<string> files = Files();
        string[] paths = [.. files.Union(files.Select(DiskPath.DirectoryOf)).Where(static path => path.Length > 0)];
        _ = paths.Length > 0 && Delete(paths[Math.Abs(ordinal % paths.Length)]);
    }

    private void ReportTampering(string fault, string path)
    {
        Changes++;
        TearingEvents++;
        _world.CountFault(fault);
        _machine.Process?.Disturbances.Note(Disturbance.OfProcess);
        _world.Trace.Emit(TraceKind.Fault, _machine, 0, 0, _world.Trace.IsRecording ? $"{fault} {Shown(path)}" : null);
    }
}
