// A folder keeps two sets of names, the visible ones and the durable ones, and the list of changes between them. Most file systems journal
// their metadata, so a folder's changes become durable in order: power loss keeps a prefix of them. POSIX does not promise that order, and
// a disk that reorders names may also lose one change within the prefix (Pillai et al., OSDI 2014).

namespace SimGraph.Simulation.Disk;

/// <summary>A folder's visible names, durable names, and unflushed changes.</summary>
internal sealed class DiskDirectory : DiskNode
{
    private readonly SortedDictionary<string, DiskNode> _visible = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, DiskNode> _durable = new(StringComparer.Ordinal);
    private readonly List<UnflushedName> _unflushed = [];

    internal IReadOnlyDictionary<string, DiskNode> Visible => _visible;

    internal IReadOnlyList<UnflushedName> Unflushed => _unflushed;

    /// <summary>Whether the folder is the root of a volume of a hosted program.</summary>
    internal bool IsVolume { get; set; }

    /// <summary>Scratch value during a power loss: changes up to this sequence number survive.</summary>
    internal long SurvivesTo { get; set; }

    internal void Change(in UnflushedName change)
    {
        Apply(_visible, change);
        _unflushed.Add(change);
    }

    /// <summary>The folders that a power loss could bring back to this one, and those that it has now.</summary>
    internal IEnumerable<DiskDirectory> PossibleFolders() =>
        _durable.Values.Concat(_unflushed.Select(static change => change.Node)).OfType<DiskDirectory>();

    /// <summary>Forgets all names, as a file system in memory does without power.</summary>
    internal void Clear()
    {
        _visible.Clear();
        _durable.Clear();
        _unflushed.Clear();
    }

    /// <summary>Adds copies of this folder and of every node that it references, visible or not, to the map.</summary>
    internal void Fork(Dictionary<DiskNode, DiskNode> copies)
    {
        var copy = new DiskDirectory();
        copies.Add(this, copy);
        ForkNodes(_visible.Values, copies);
        ForkNodes(_durable.Values, copies);
        foreach (UnflushedName change in _unflushed)
        {
            if (change.Node is not null)
            {
                Fork(change.Node, copies);
            }

            Array.ForEach(change.Needs ?? [], needed => Fork(needed.Folder, copies));
        }
    }

    /// <summary>Fills in the names of this folder's copy, once all copies exist.</summary>
    internal void FillFork(Dictionary<DiskNode, DiskNode> copies, Dictionary<RenameAcrossFolders, RenameAcrossFolders> renames)
    {
        var copy = (DiskDirectory)copies[this];
        foreach ((string name, DiskNode node) in _visible)
        {
            copy._visible.Add(name, copies[node]);
        }

        foreach ((string name, DiskNode node) in _durable)
        {
            copy._durable.Add(name, copies[node]);
        }

        foreach (UnflushedName change in _unflushed)
        {
            copy._unflushed.Add(change with
            {
                Node = change.Node is null ? null : copies[change.Node],
                Rename = change.Rename is null ? null : Fork(change.Rename, copies, renames),
                Needs = change.Needs?.Select(needed => needed with { Folder = (DiskDirectory)copies[needed.Folder] }).ToArray(),
            });
        }
    }

    /// <summary>Makes every change up to the mark durable. For a file moved to another folder, the new name is flushed first.</summary>
    internal void Flush(long mark)
    {
        int covered = 0;
        while (covered < _unflushed.Count && _unflushed[covered].Sequence <= mark)
        {
            covered++;
        }

        if (covered == 0)
        {
            return;
        }

        // Remove the changes first: if files moved in both directions, flushing the target folder re-enters this method.
        UnflushedName[] changes = [.. _unflushed[..covered]];
        _unflushed.RemoveRange(0, covered);
        foreach (UnflushedName change in changes)
        {
            if (change.Rename is { } rename && change.Removed is not null)
            {
                if (rename.Dropped)
                {
                    continue;
                }

                rename.Target.Flush(rename.Sequence);
            }

            Array.ForEach(change.Needs ?? [], static needed => needed.Flush());
            Persist(change);
            change.Rename?.Source?.Flush(change.Rename.RemovalSequence);
        }
    }

    /// <summary>Applies a failed flush: a chosen prefix becomes durable, and no later flush recovers the rest.</summary>
    internal void FailFlush(long mark, DiskChooser choose)
    {
        int covered = 0;
        while (covered < _unflushed.Count && _unflushed[covered].Sequence <= mark)
        {
            covered++;
        }

        int certain = _unflushed.FindLastIndex(change => change.IsOfFolder && change.Sequence <= mark) + 1;
        int lost = (int)choose("disk.failed-flush.names", (uint)(covered - certain) + 1);
        if (covered > lost)
        {
            Flush(_unflushed[covered - lost - 1].Sequence);
        }

        // A flush may cover more than requested, never less, so the remaining covered changes are at the start of the list.
        int dropped = 0;
        while (dropped < _unflushed.Count && _unflushed[dropped].Sequence <= mark)
        {
            UnflushedName change = _unflushed[dropped++];
            if (change.Rename is { } rename && change.Added is not null)
            {
                rename.Dropped = true;
            }
        }

        _unflushed.RemoveRange(0, dropped);
    }

    /// <summary>Lowers <see cref="SurvivesTo"/> below a change that needs one which is lost. Returns true if it changed.</summary>
    internal bool HoldBackRenames()
    {
        foreach (UnflushedName change in _unflushed)
        {
            if (change.Sequence > SurvivesTo)
            {
                break;
            }

            bool lacksOtherHalf = change.Rename is { Dropped: false } rename && (change.Removed is not null
                ? !rename.Target.WillHold(rename.Sequence) : rename.Source?.WillHold(rename.RemovalSequence) is false);
            if (lacksOtherHalf || Array.Exists(change.Needs ?? [], static needed => !needed.Folder.WillHold(needed.Sequence)))
            {
                SurvivesTo = change.Sequence - 1;
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// May drop one of the changes up to <see cref="SurvivesTo"/>, unless a later one of them concerns the same name. One is enough to
    /// show a missing flush between two changes. Returns true if a change was dropped.
    /// </summary>
    internal bool LoseOvertakenChange(DiskChooser choose)
    {
        var candidates = new List<int>();
        var laterNames = new HashSet<string>(StringComparer.Ordinal);
        for (int index = _unflushed.FindLastIndex(change => change.Sequence <= SurvivesTo); index >= 0; index--)
        {
            UnflushedName change = _unflushed[index];
            string[] names = [.. new[] { change.Removed, change.Added }.OfType<string>()];
            if (laterNames.Count > 0 && change is { Rename: null, IsOfFolder: false } && !laterNames.Overlaps(names))
            {
                candidates.Add(index);
            }

            laterNames.UnionWith(names);
        }

        int chosen = candidates.Count == 0 ? 0 : (int)choose("disk.loss.overtaken-name", (uint)candidates.Count + 1);
        if (chosen > 0)
        {
            _unflushed.RemoveAt(candidates[chosen - 1]);
        }

        return chosen > 0;
    }

    /// <summary>Keeps the changes up to <see cref="SurvivesTo"/> and forgets the rest.</summary>
    internal void LosePower()
    {
        foreach (UnflushedName change in _unflushed)
        {
            if (change.Sequence > SurvivesTo)
            {
                break;
            }

            if (change.Removed is null || change.Rename is not { Dropped: true })
            {
                Persist(change);
            }
        }

        _unflushed.Clear();
        _visible.Clear();
        foreach ((string name, DiskNode node) in _durable)
        {
            _visible.Add(name, node);
        }
    }

    private void Persist(in UnflushedName change)
    {
        Apply(_durable, change);
        if (change is { Mode: { } mode, Node.ModeChanges: { } modes } && change.Sequence > modes.DurableSequence)
        {
            (modes.Durable, modes.DurableSequence) = (mode, change.Sequence);
        }
    }

    // True if the change survives this power loss, or was already flushed and is no longer listed.
    private bool WillHold(long sequence) => sequence <= SurvivesTo || _unflushed.Count == 0 || _unflushed[0].Sequence > sequence;

    private static void ForkNodes(SortedDictionary<string, DiskNode>.ValueCollection nodes, Dictionary<DiskNode, DiskNode> copies)
    {
        foreach (DiskNode node in nodes)
        {
            Fork(node, copies);
        }
    }

    private static void Fork(DiskNode node, Dictionary<DiskNode, DiskNode> copies)
    {
        if (copies.ContainsKey(node))
        {
            return;
        }

        if (node is DiskDirectory directory)
        {
            directory.Fork(copies);
        }
        else
        {
            copies.Add(node, ((DiskInode)node).Fork());
        }
    }

    private static RenameAcrossFolders Fork(
        RenameAcrossFolders rename, Dictionary<DiskNode, DiskNode> copies, Dictionary<RenameAcrossFolders, RenameAcrossFolders> renames)
    {
        if (!renames.TryGetValue(rename, out RenameAcrossFolders? copy))
        {
            copy = new RenameAcrossFolders((DiskDirectory)copies[rename.Target], rename.Sequence)
            {
                Source = rename.Source is null ? null : (DiskDirectory?)copies.GetValueOrDefault(rename.Source),
                Dropped = rename.Dropped,
            };
            renames.Add(rename, copy);
        }

        return copy;
    }

    private static void Apply(SortedDictionary<string, DiskNode> names, in UnflushedName change)
    {
        if (change.Removed is not null)
        {
            names.Remove(change.Removed);
        }

        if (change.Added is not null)
        {
            names[change.Added] = change.Node!;
        }
    }
}
