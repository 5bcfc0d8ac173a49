using SimGraph.Replication.Folder;
using SimGraph.Storage.Log;
using SimGraph.Storage.Lsm;

namespace SimGraph.Properties.Cluster;

/// <summary>The damaged files of a node's data folder, and whether the node has reported one.</summary>
internal sealed class NodeDamage(string logDirectory)
{
    private bool _isOutsideLog;

    public bool Exists { get; private set; }

    /// <summary>True once the node has ended, or refused to start, because of the damage.</summary>
    public bool IsReported { get; private set; }

    /// <summary>A node reads its whole log when it starts, but it may come across a damaged table at any later time.</summary>
    public bool NeedsNewFolder => IsReported || _isOutsideLog;

    public void Add(string path)
    {
        Exists = true;
        _isOutsideLog |= !path.StartsWith($"{logDirectory}/", StringComparison.Ordinal);
    }

    /// <summary>Returns true, and records the report, if the damage explains why the node has ended.</summary>
    public bool TryExplain(Exception exception)
    {
        bool explains = Exists && NamesDamage(exception);
        IsReported |= explains;
        return explains;
    }

    public void Clear() => Exists = IsReported = _isOutsideLog = false;

    private bool NamesDamage(Exception exception) =>
        exception is LogCorruptException || (_isOutsideLog && exception is (LsmCorruptException or DataFolderException))
            || (exception.InnerException is { } cause && NamesDamage(cause));
}
