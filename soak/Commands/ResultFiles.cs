using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary>The baseline and the result files of a search. They are opened before it begins, so that a bad path fails at once.</summary>
internal sealed class ResultFiles
{
    private readonly string? _updatedPath;
    private readonly IReadOnlyDictionary<ResultFormat, string?> _paths;

    /// <exception cref="UsageException">A file cannot be read or written, or the baseline is malformed.</exception>
    public ResultFiles(string? baseline, bool updatesBaseline, IReadOnlyDictionary<ResultFormat, string?> paths)
    {
        Baseline = OpenBaseline(baseline, updatesBaseline);
        _updatedPath = updatesBaseline ? baseline : null;
        _paths = paths;
        if (WriteAll(static _ => string.Empty) is [var problem, ..])
        {
            throw new UsageException(problem);
        }
    }

    public Baseline Baseline { get; }

    public bool UpdatesBaseline => _updatedPath is not null;

    /// <summary>Adds the findings to the baseline, if the user has asked for that.</summary>
    public void Update(IEnumerable<Finding> findings, TextWriter output)
    {
        if (_updatedPath is not null)
        {
            int added = Baseline.Add(findings);
            Baseline.Write(_updatedPath);
            output.WriteLine($"{_updatedPath}: new accepted findings: {added}");
        }
    }

    /// <summary>Returns a message for each file that has failed, because a full disk must not hide the findings.</summary>
    public List<string> Write(SearchResults results) => WriteAll(format => format.Write(results));

    /// <exception cref="UsageException">The file is missing or malformed.</exception>
    public static Baseline OpenBaseline(string? path, bool updates)
    {
        if (path is null)
        {
            return updates ? throw new UsageException("--update-baseline needs --baseline FILE") : new Baseline();
        }

        if (path.Length == 0)
        {
            throw new UsageException("--baseline: the name is empty");
        }

        if (!Path.Exists(path))
        {
            (updates ? new Baseline() : throw new UsageException($"--baseline: there is no file {path}; --update-baseline creates it"))
                .Write(path);
        }

        return Baseline.Parse(Parsing.Read(path), path);
    }

    private List<string> WriteAll(Func<ResultFormat, string> textOf)
    {
        List<string> problems = [];
        foreach ((ResultFormat format, string? path) in _paths.Where(static file => file.Value is not null))
        {
            try
            {
                using var writer = new StreamWriter(File.Create(path!));
                writer.Write(textOf(format));
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                problems.Add($"{format.Option}: {exception.Message}");
            }
        }

        return problems;
    }
}
