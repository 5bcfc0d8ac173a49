namespace SimGraph.Simulation.Testing;

/// <summary>Names the files that a failed test leaves beside its assembly.</summary>
internal static class TestFiles
{
    private const string Folder = "simgraph-events";

    /// <summary>Returns a path without an extension. Its folder may not exist yet.</summary>
    public static string PathOf(string run) => Path.Join(
        AppContext.BaseDirectory, Folder, string.Concat(run.Select(static letter => char.IsLetterOrDigit(letter) ? letter : '_')));
}
