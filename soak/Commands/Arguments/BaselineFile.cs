using SimGraph.Simulation.Reports;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The baseline of a search. It is opened before the search begins, so that a bad path fails at once.</summary>
internal sealed class BaselineFile(string? path, bool updates)
{
    public Baseline Baseline { get; } = Open(path, updates);

    public bool Updates => updates;

    /// <summary>Adds the findings, if the user has asked for that. Publish the report first, so that a failure cannot lose it.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public void Update(IEnumerable<Finding> findings, TextWriter output)
    {
        if (updates)
        {
            int added = Baseline.Add(findings);
            Baseline.Write(path!);
            output.WriteLine($"{path}: new accepted findings: {added}");
        }
    }

    /// <exception cref="UsageException">The file is missing or malformed.</exception>
    private static Baseline Open(string? path, bool updates)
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

        return updates ? Baseline.Read(path).RequireAllText() : Baseline.Read(path);
    }
}
