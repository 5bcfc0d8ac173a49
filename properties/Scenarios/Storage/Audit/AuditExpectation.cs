using System.Collections.Immutable;
using SimGraph.Storage.Audit;

namespace SimGraph.Properties.Storage.Audit;

/// <summary>The events that an audit log must hold, and those that it may also hold. Immutable.</summary>
/// <param name="Certain">
/// The resources of the acknowledged events, starting at number 1, including those that retention may have removed.
/// </param>
/// <param name="LastHash">The hash returned for the last acknowledged event, which covers all of them; null if unknown.</param>
/// <param name="Pending">The unacknowledged events appended after them, in order. Any prefix may be present.</param>
/// <param name="MayRetire">Whether retention was ever enabled.</param>
internal sealed record AuditExpectation(ImmutableList<string> Certain, string? LastHash, ImmutableList<string> Pending, bool MayRetire)
{
    public static AuditExpectation Nothing { get; } = new([], null, [], false);

    /// <summary>Records that every event up to this position was acknowledged.</summary>
    public AuditExpectation Acknowledged(AuditPosition position)
    {
        int count = (int)position.Sequence - Certain.Count;
        return count <= 0 ? this : this with
        {
            Certain = Certain.AddRange(Pending.GetRange(0, count)),
            LastHash = position.Hash,
            Pending = Pending.RemoveRange(0, count),
        };
    }

    /// <summary>Expects exactly the events before this sequence number.</summary>
    public AuditExpectation Before(int sequence) => new(Certain.AddRange(Pending).GetRange(0, sequence - 1), null, [], MayRetire);

    /// <summary>Checks the content that was found, and returns an expectation in which that content is certain.</summary>
    /// <exception cref="StorageViolationException">The content does not meet the expectation.</exception>
    public AuditExpectation Find(AuditContent found)
    {
        string shown = $"the log holds {found}, but {Certain.Count} events are certain and {Pending.Count} more were appended";
        if (found.Check.FirstBad is { } defect)
        {
            throw new StorageViolationException("audit.not-sound", $"{defect}; {shown}");
        }

        if (found.First > 1 && !MayRetire)
        {
            throw new StorageViolationException("audit.acknowledged-lost", $"{shown}; nothing may be removed");
        }

        if (found.Last < (ulong)Certain.Count)
        {
            throw new StorageViolationException("audit.acknowledged-lost", shown);
        }

        if (!IsPrefixOf(Certain.AddRange(Pending), found) || !HashHolds(found))
        {
            throw new StorageViolationException("audit.impossible-content", shown);
        }

        int count = (int)found.Last;
        return new AuditExpectation(
            Certain.AddRange(Pending.GetRange(0, count - Certain.Count)), found.Check.LastHash, [], MayRetire);
    }

    private static bool IsPrefixOf(ImmutableList<string> all, AuditContent found)
    {
        if (found.Last > (ulong)all.Count)
        {
            return false;
        }

        for (int i = 0; i < found.Records.Count; i++)
        {
            AuditRecord record = found.Records[i];
            if (record.Sequence != found.First + (ulong)i
                || !string.Equals(record.Resource, all[(int)record.Sequence - 1], StringComparison.Ordinal)
                || !AuditTexts.IsRight(record))
            {
                return false;
            }
        }

        return true;
    }

    private bool HashHolds(AuditContent found)
    {
        if (LastHash is null || Certain.IsEmpty)
        {
            return true;
        }

        // A hash covers its event and all before it. If retention removed the event, the anchor vouches for it.
        int index = Certain.Count - (int)found.First;
        return index < 0 || string.Equals(found.Records[index].Hash, LastHash, StringComparison.Ordinal);
    }
}
