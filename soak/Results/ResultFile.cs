using SimGraph.Simulation.Trace.Messages;
using SimGraph.Simulation.Viewer.Suites;

namespace SimGraph.Soak.Results;

/// <summary>A file that describes a command, however that ends.</summary>
/// <param name="Option">Names the file in messages, and in <see cref="ResultFiles.Publish(string, ResultText)"/>.</param>
/// <param name="Path">As the user has written it.</param>
/// <param name="WithoutResults">Its text if the command has no results, which must not look like a pass.</param>
internal sealed record ResultFile(string Option, string Path, Func<CommandFailure, string> WithoutResults)
{
    /// <summary>False for a file that no option has asked for. If it cannot be written, the exit code stays as it is.</summary>
    public bool IsRequested { get; init; } = true;

    /// <summary>Plain text or Markdown.</summary>
    public static ResultFile Text(string option, string path) => new(option, path, static failure => After(failure, string.Empty));

    /// <summary>Puts the failure, if any, above a plain text or Markdown.</summary>
    public static string After(CommandFailure? failure, string text) =>
        failure is null ? text : $"Inconclusive: {SafeText.Of(failure.Reason)}.\n\n{text}";

    public static ResultFile Page(string option, string path) =>
        new(option, path, static failure => new SuitePage("SimGraph", ["No results", $"Inconclusive: {failure.Reason}."], []).ToHtml());
}
