namespace SimGraph.Simulation.States;

/// <summary>An execution of a user's model, as a text file (docs/formats.md).</summary>
/// <param name="Model">The full name of the model's class.</param>
/// <param name="Steps">One line for each step.</param>
internal sealed record StateScript(string Model, IReadOnlyList<string> Steps)
{
    public const string Extension = ".states";

    private const string Header = "# SimGraph states 1";
    private const string ModelPrefix = "protocol ";
    private const string Continuation = "# a step must follow";

    /// <summary>Whether the last state is a deadlock if it has no step, although the model has no <c>IsValidEnd</c>.</summary>
    public bool MustContinue { get; init; }

    public static string TextOf(string model, ModelVerdict verdict) => string.Join(
        '\n',
        [
            Header, .. verdict.Summary.Split('\n').Select(static line => $"# {line}"), ModelPrefix + model, .. verdict.Story,
            verdict.MustContinue ? Continuation + '\n' : string.Empty,
        ]);

    /// <exception cref="UsageException">The text is not a script.</exception>
    public static StateScript Parse(IEnumerable<string> text)
    {
        string[] lines = [.. text.Select(static line => line.Trim()).Where(static line => line.Length > 0)];
        if (lines is not [Header, ..])
        {
            throw new UsageException($"this is not a script of `simgraph states`, which begins with '{Header}'");
        }

        string[] commands = Array.FindAll(lines, static line => line[0] != '#');
        return commands is [var first, .. var steps] && first.StartsWith(ModelPrefix, StringComparison.Ordinal)
            ? new StateScript(first[ModelPrefix.Length..].Trim(), steps) { MustContinue = lines.Contains(Continuation) }
            : throw new UsageException($"the first line after the comments must be '{ModelPrefix}NAME'");
    }
}
