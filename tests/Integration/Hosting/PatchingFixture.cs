using SimGraph.Hosting.Patching;

namespace SimGraph.Tests.Hosting;

/// <summary>
/// A private runtime that two callers create at the same time. It is not precompiled, which takes longer than all tests.
/// </summary>
public sealed class PatchingFixture : IDisposable
{
    private readonly PrivateRuntime[] _runtimes = new PrivateRuntime[2];

    public PatchingFixture()
        => Parallel.For(
            0, _runtimes.Length, i => _runtimes[i] = PrivateRuntime.Ensure(_ => { }, CancellationToken.None, Cache, precompile: false));

    internal string Cache { get; } = Directory.CreateTempSubdirectory("simgraph-patching-").FullName;

    internal IReadOnlyList<PrivateRuntime> Runtimes => _runtimes;

    internal PrivateRuntime Runtime => _runtimes[0];

    internal string Framework => Path.Join(Path.GetDirectoryName(Runtime.Dotnet), "shared", "Microsoft.NETCore.App", Runtime.Version);

    public void Dispose() => Directory.Delete(Cache, recursive: true);
}
