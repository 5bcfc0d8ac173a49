using SimGraph.Cluster.Discovery;
using SimGraph.Replication.Folder;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster.Workloads.Damage;

/// <summary>The damaged files of a node's data folder, and whether the node has reported one.</summary>
internal sealed class NodeDamage(string logDirectory)
{
    private readonly List<string> _files = [];

    public bool Exists => _files.Count > 0;

    /// <summary>True once the node has ended, or refused to start, because of the damage.</summary>
    public bool IsReported { get; private set; }

    private bool IsOutsideLog => _files.Exists(path => !path.StartsWith($"{logDirectory}/", StringComparison.Ordinal));

    public void Add(string path) => _files.Add(path);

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
        IsReported = false;
    }

    private bool NamesDamage(Exception exception) =>
        exception is LogCorruptException || (IsOutsideLog && exception is DataFolderException or BootCounterException)
            || (exception is LsmCorruptException damage && _files.Contains(damage.File))
            || (exception.InnerException is { } cause && NamesDamage(cause));
}
