using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Folder;
using SimGraph.Replication.Node;
using SimGraph.Runtime.Disk;
using SimGraph.Simulation.Kernel;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads.Damage;

/// <summary>The damaged files of a node's data folder, and whether the node has reported one.</summary>
internal sealed class NodeDamage(string logDirectory)
{
    private readonly List<string> _files = [];
    private bool _hasDeletions;

    public bool Exists => _files.Count > 0;

    /// <summary>True once the node has ended, or refused to start, because of the damage.</summary>
    public bool IsReported { get; private set; }

    /// <summary>True once the folder has returned to an older copy.</summary>
    public bool IsRolledBack { get; set; }

    /// <summary>True while the operator keeps the node off, until it gets an empty folder.</summary>
    public bool IsCondemned { get; private set; }

    /// <summary>The process that has lost its log or its mark, and so must end; null for none.</summary>
    public Incarnation? WithoutLog { get; private set; }

    private bool IsOutsideLog => _files.Exists(path => !path.StartsWith($"{logDirectory}/", StringComparison.Ordinal));

    public void Add(string path) => _files.Add(path);

    /// <summary>A single segment may become obsolete before the node looks at it, so that needs no end.</summary>
    public void AddDeleted(string path, Incarnation process)
    {
        _files.Add(path);
        _hasDeletions = true;
        WithoutLog = path == logDirectory || path == $"{logDirectory}/{MarkFile.Name}" ? process : WithoutLog;
    }

    public void Condemn()
    {
        _files.Add(string.Empty);
        IsCondemned = IsReported = true;
    }

    /// <summary>Returns true, and records the report, if the damage explains why the node has ended.</summary>
    public bool TryExplain(Exception exception)
    {
        bool explains = Exists && NamesDamage(exception);
        IsReported |= explains;
        return explains;
    }

    public void Clear()
    {
        _files.Clear();
        IsReported = IsCondemned = IsRolledBack = _hasDeletions = false;
    }

    private bool NamesDamage(Exception exception) =>
        exception is LogCorruptException || (IsOutsideLog && exception is DataFolderException or BootCounterException)
            || (exception is LsmCorruptException damage && _files.Contains(damage.File))
            || (_hasDeletions && exception is DiskException { Error: DiskError.NotFound } or DataFolderException or RecoveryException
                or LsmCorruptException)
            || (exception.InnerException is { } cause && NamesDamage(cause));
}
