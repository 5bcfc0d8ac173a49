using Microsoft.AspNetCore.Hosting;

namespace SimGraph.Regression.Ownership;

// The host of Trials.RunAsync belongs to the test, and has usually started long before, so it cannot be moved into a copy of its content
// root. The copies of a request get other keys than the original, and so might overwrite files that the test itself never touches.

/// <summary>Notices when a file changes in the content root or the web root of a host.</summary>
internal sealed class ContentWatch
{
    private const string Remedy = "Let the test's host keep its files elsewhere, or give it a content root that exists only for tests, "
        + "and declare that with the option DisposableContentRoot = true.";

    private readonly string[] _roots;
    private readonly HashSet<(string Path, long Length, DateTime Time)> _before = [];
    private readonly string? _obstacle;

    public ContentWatch(IWebHostEnvironment environment)
    {
        string content = environment.ContentRootPath;
        string[] roots = environment.WebRootPath is [_, ..] web && !ContentFiles.Contains(content, web) ? [content, web] : [content];
        _roots = Array.FindAll(roots, static root => !ContentFiles.IsOutputFolder(root));
        try
        {
            _before = Read();
        }
        catch (InconclusiveException tooMany)
        {
            _obstacle = $"{tooMany.Message} {Remedy}";
        }
    }

    /// <summary>Throws if a file has changed. Those of the saved databases, with their journals, do not count.</summary>
    public void Check(SavedState state)
    {
        if (_obstacle is not null)
        {
            throw new InconclusiveException(_obstacle);
        }

        var changed = Read();
        changed.SymmetricExceptWith(_before);
        string[] databases = [.. state.Ledgers.Select(static one => Path.GetFileName(one.Database.FilePath)).OfType<string>()];
        if (changed.Select(static one => one.Path).Where(path => !databases.Any(name => IsOfDatabase(path, name))).Min() is { } file)
        {
            throw new InconclusiveException(
                $"The file {file} has changed during the request, and copies of the request might overwrite other files. {Remedy}");
        }
    }

    private static bool IsOfDatabase(string path, string database) => Path.GetFileName(path) is var name
        && name.StartsWith(database, StringComparison.Ordinal) && name[database.Length..] is "" or "-wal" or "-shm" or "-journal";

    private HashSet<(string Path, long Length, DateTime Time)> Read() =>
    [
        .. from entry in _roots.SelectMany(ContentFiles.In)
           let file = entry.Target as FileInfo
           where file is not null
           select (entry.Path, file.Length, file.LastWriteTimeUtc),
    ];
}
