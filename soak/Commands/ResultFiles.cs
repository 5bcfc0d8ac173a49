using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands;

/// <summary>The baseline and the result files of a search. They are opened before it begins, so that a bad path fails at once.</summary>
internal sealed class ResultFiles
{
    private readonly string? _updatedPath;
    private readonly string? _junit;
    private readonly string? _trx;

    /// <exception cref="UsageException">A file cannot be read or written, or the baseline is malformed.</exception>
    public ResultFiles(string? baseline, bool updatesBaseline, string? junit, string? trx)
    {
        Baseline = OpenBaseline(baseline, updatesBaseline);
        (_updatedPath, _junit, _trx) = (updatesBaseline ? baseline : null, junit, trx);
        Write("--junit", junit, static () => string.Empty);
        Write("--trx", trx, static () => string.Empty);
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

    public void Write(IReadOnlyList<ResultRow> rows, TimeSpan elapsed)
    {
        Write("--junit", _junit, () => JUnitReport.Write(rows));
        Write("--trx", _trx, () => TrxReport.Write(rows, elapsed, DateTimeOffset.UtcNow));
    }

    /// <exception cref="UsageException">The file is missing or malformed.</exception>
    public static Baseline OpenBaseline(string? path, bool updates)
    {
        if (path is null)
        {
            return updates ? throw new UsageException("--update-baseline needs --baseline FILE") : new Baseline();
        }

        if (!Path.Exists(path))
        {
            (updates ? new Baseline() : throw new UsageException($"--baseline: there is no file {path}; --update-baseline creates it"))
                .Write(path);
        }

        return Baseline.Parse(Parsing.Read(path), path);
    }

    private static void Write(string option, string? path, Func<string> text)
    {
        if (Parsing.Create(option, path) is { } file)
        {
            using var writer = new StreamWriter(file);
            writer.Write(text());
        }
    }
}
