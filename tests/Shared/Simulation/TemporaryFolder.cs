namespace SimGraph.Tests.Simulation;

internal sealed class TemporaryFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("simgraph-test-").FullName;

    public void Dispose() => Directory.Delete(Path, recursive: true);
}
