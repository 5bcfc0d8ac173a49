using System.Collections.Concurrent;
using SimGraph.Hosting.Model.Cache;
using SimGraph.Hosting.Model.Channel;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Routes;

namespace SimGraph.Hosting.Suites.Driver.Results;

// The inputs that all runs share are part of the name of each result. After one of them has changed, no result is found that could tell
// which. So each route has a small file that points to the digests of those inputs, as they were in the last command that has tried it.
/// <summary>Explains why the cache has no entry for a run. Thread-safe.</summary>
internal sealed class EarlierInputs(ContentCache files, CurrentInputs current)
{
    private readonly Lazy<InputDigests> _shared = new(() => InputDigests.Of(current.Shared));
    private readonly ConcurrentDictionary<Route, Lazy<RerunReason>> _reasons = [];

    /// <summary>Stores the inputs of a route, and compares them with the stored ones. Later calls for it get the same result.</summary>
    /// <param name="route">The route.</param>
    /// <param name="setup">See <see cref="CurrentInputs.SetupOf"/>.</param>
    public RerunReason Exchange(Route route, IEnumerable<NamedInput> setup) =>
        _reasons.GetOrAdd(route, _ => new(() => Replace(route, InputDigests.Of(setup)))).Value;

    private RerunReason Replace(Route route, InputDigests setup)
    {
        string name = ContentCache.KeyOf([], "route", current.Assembly, $"{route}");
        var latest = new LastCommand(ContentCache.KeyOf([], "digests", current.SharedHash), setup);
        LastCommand? earlier = Read<LastCommand>(name, out bool exists);
        KeepShared(latest.SharedFile);
        if (earlier?.SharedFile == latest.SharedFile && earlier.Setup.Items.SequenceEqual(setup.Items))
        {
            return RerunReason.OtherRuns;
        }

        Write(name, latest);
        if (earlier is null)
        {
            return exists ? new("the version of SimGraph has changed") : RerunReason.NeverTried;
        }

        string? changes = Read<InputDigests>(earlier.SharedFile, out _)?.DescribeChangesTo(_shared.Value);
        return new(changes ?? earlier.Setup.DescribeChangesTo(setup) ?? "a variable, a package or the order of declarations has changed");
    }

    private void KeepShared(string name)
    {
        using FileStream? existing = files.Open(name);
        if (existing is null)
        {
            Write(name, _shared.Value);
        }
    }

    // Only the build that has written a record can decode it. With that build as the key, any other reads nothing.
    private void Write(string name, object record) => files.Add(name, EncryptedRecord.Of(RecordCodec.ToBytes(record), current.Simulator));

    private T? Read<T>(string name, out bool exists)
        where T : class
    {
        using FileStream? file = files.Open(name);
        using BinaryReader? reader = file is null ? null : new BinaryReader(file);
        exists = file is not null;
        return reader is null ? null : EncryptedRecord.Read<T>(reader, current.Simulator);
    }

    private sealed record LastCommand(string SharedFile, InputDigests Setup);
}
