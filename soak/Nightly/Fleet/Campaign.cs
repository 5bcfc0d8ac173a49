using SimGraph.Simulation.Choices;

namespace SimGraph.Soak.Nightly.Fleet;

/// <summary>The identity and the seeds of a fleet's campaign. Each build explores the same seeds, in a session of its own.</summary>
/// <param name="fleet">Its name and size.</param>
/// <param name="work">The commit, and what is explored.</param>
internal sealed class Campaign(FleetOptions fleet, string work)
{
    private const long BlocksPerSubjectMax = 64;
    private const long BlockSeedsMin = 25;

    private readonly string _id = $"{StableHash.Of($"{fleet.Campaign}\n{fleet.Seeds}\n{work}"):x16}";

    /// <summary>The beginning of the ids of its sessions.</summary>
    public string SessionPrefix => $"{_id}-";

    public string SessionOf(string build) => SessionPrefix + build;

    /// <summary>Divides the seeds into blocks.</summary>
    public IEnumerable<(ulong First, long Count)> Ranges()
    {
        // Between the seeds of shards and those of changes.
        ulong first = (1UL << 61) | (StableHash.Of(_id) >> 4);
        long size = Math.Max(BlockSeedsMin, (fleet.Seeds + BlocksPerSubjectMax - 1) / BlocksPerSubjectMax);
        for (long done = 0; done < fleet.Seeds; done += size)
        {
            yield return (first + (ulong)done, Math.Min(size, fleet.Seeds - done));
        }
    }
}
