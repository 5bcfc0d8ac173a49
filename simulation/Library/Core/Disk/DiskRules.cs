// These mistakes lose data only if the power fails in a short window, or delay a stop only if the disk hangs at that moment. The rules
// find them in any run that executes the line:
//
// - A change of the disk has a token, so that a stop does not wait for the rest of a long sequence.
// - A process does not keep an I/O error to itself. One report is enough, because an error in its cleanup may replace the first.
// - A rename publishes the work of a task, so the other files that the task has created in that folder already have durable names.

using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;

namespace SimGraph.Simulation.Disk;

/// <summary>The <see cref="StandingRules"/> for the disk, in a process that reports its obligations.</summary>
internal sealed class DiskRules(Incarnation process)
{
    private readonly List<(string Path, SimulatedTask? Creator)> _unflushedNames = [];
    private readonly List<DiskException> _errors = [];
    private (DiskException Error, string Task)? _failedChange;

    /// <summary>Whether one of its calls has failed with an I/O error, or for lack of space.</summary>
    public bool HasSeenFailure => _errors.Count > 0;

    public bool HasReportedFailure { get; private set; }

    private SimulatedTask? CurrentTask => process.World.Scheduler.Current;

    public void ChangeBegins(string path, CancellationToken cancellationToken)
    {
        if (!cancellationToken.CanBeCanceled)
        {
            process.Rules!.WaitsWithoutToken($"a change of '{path}'");
        }
    }

    public void Created(string path) => _unflushedNames.Add((path, CurrentTask));

    public void Deletes(string path) => _unflushedNames.RemoveAll(name => name.Path == path);

    public void FlushesFolder(string folder) => _unflushedNames.RemoveAll(name => DiskPath.DirectoryOf(name.Path) == folder);

    public void Renames(string source, string target)
    {
        Deletes(source);
        string folder = DiskPath.DirectoryOf(target);
        if (_unflushedNames.Find(name => name.Creator == CurrentTask && DiskPath.DirectoryOf(name.Path) == folder).Path is { } path)
        {
            process.Machine.Fail(
                ViolationClass.Safety, "disk.renamed-before-flush",
                $"task {CurrentTask?.Path} publishes {target}, but has not flushed the folder since it created {path}; a power loss may "
                    + "keep the rename and lose that file");
        }
    }

    public void CallFails(DiskOperation call, DiskException error)
    {
        if (error.Error is not (DiskError.InputOutput or DiskError.Full))
        {
            return;
        }

        // The task gives up the files of this attempt.
        _unflushedNames.RemoveAll(name => name.Creator == call.Owner);
        _errors.Add(error);

        // A caller may do without an optional read, deletion or allocation, and loses nothing by that.
        if (error.Error == DiskError.InputOutput && !call.OnlyReads && !call.IsDeletion)
        {
            _failedChange ??= (error, call.Owner?.Path ?? "a timer");
        }
    }

    /// <summary>The process logs a warning or an error.</summary>
    public void Warns(string text) =>
        HasReportedFailure |= _errors.Exists(error => text.Contains(error.Message, StringComparison.Ordinal));

    /// <summary>A component has passed an error of the disk on to the code of the scenario.</summary>
    public void ErrorReachesCaller() => HasReportedFailure |= HasSeenFailure;

    /// <summary>Call it when the program has returned without an exception.</summary>
    public void RequireErrorsReported()
    {
        if (_failedChange is var (error, task) && !HasReportedFailure)
        {
            process.Machine.Fail(
                ViolationClass.Safety, "disk.error-ignored",
                $"a call of task {task} failed, but the error reached neither a caller nor the log: {error.Message}");
        }
    }
}
