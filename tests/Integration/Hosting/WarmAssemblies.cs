using SimGraph.Hosting.Suites.Driver.Campaigns;
using SimGraph.Hosting.Suites.Driver.Campaigns.Selection;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>
/// Keeps test assemblies open for a class or a collection, whose tests run one at a time. They then share warm processes, each of which
/// spends its first seconds in the JIT compiler.
/// </summary>
public sealed class WarmAssemblies(PatchingFixture fixture) : IDisposable
{
    private readonly Dictionary<string, TestAssembly> _open = new(StringComparer.Ordinal);

    public void Dispose()
    {
        foreach (TestAssembly assembly in _open.Values)
        {
            assembly.Dispose();
        }
    }

    /// <summary>Builds and opens one of the <see cref="UserProjects"/>.</summary>
    internal async Task<TestAssembly> BuildAsync(string folder) => Open(await fixture.Projects.BuildAsync(folder), settings: []);

    /// <summary>Opens tests/Programs/DatabaseTests with one of its Compose files.</summary>
    internal TestAssembly OpenDatabaseTests(string compose) => Open(
        BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"), settings: [],
        RepositoryFiles.Find("tests", "Programs", "DatabaseTests", compose));

    internal TestAssembly Open(string path, string[] settings, params string[] compose)
    {
        string key = string.Join('\n', [path, .. settings, .. compose]);
        return _open[key] = _open.GetValueOrDefault(key)
            ?? new TestAssembly(path, fixture.Runtime, TestContext.Current.CancellationToken, new RunSettings(null, settings), compose);
    }

    /// <summary>The classes that run tests/Programs/DatabaseTests with servers.</summary>
    [CollectionDefinition]
    public sealed class OfDatabases : ICollectionFixture<WarmAssemblies>;

    /// <summary>The classes that run tests/Programs/HandlerTests/Club.Tests.</summary>
    [CollectionDefinition]
    public sealed class OfClub : ICollectionFixture<WarmAssemblies>;
}
