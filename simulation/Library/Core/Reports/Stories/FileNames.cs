namespace SimGraph.Simulation.Reports.Stories;

/// <summary>Gives the files of a story short names, of which no two are equal.</summary>
/// <param name="paths">All that the story could name.</param>
internal sealed class FileNames(IEnumerable<string> paths)
{
    private readonly ILookup<string, string> _byName = paths.Distinct().ToLookup(static path => path[(path.LastIndexOf('/') + 1)..]);

    /// <summary>Omits the folders of a long path, except those that tell it from another.</summary>
    public string Of(string path)
    {
        int start = path.AsSpan().Count('/') > 1 ? path.LastIndexOf('/') + 1 : 0;
        IEnumerable<string> others = _byName[path[start..]].Where(other => other != path);
        while (start > 0 && others.Any(other => $"/{other}".EndsWith(path[(start - 1)..], StringComparison.Ordinal)))
        {
            start = path.AsSpan(0, start - 1).LastIndexOf('/') + 1;
        }

        return path[start..];
    }
}
