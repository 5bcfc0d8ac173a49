using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>Evaluates <c>.env</c> and the files of <c>env_file</c> as Compose does.</summary>
internal static partial class EnvironmentFile
{
    /// <summary>Adds the variables of a file to those of earlier files.</summary>
    /// <param name="input">Reads the file.</param>
    /// <param name="reference">The path of the file.</param>
    /// <param name="outer">The variables of the project, which take precedence in references.</param>
    /// <param name="variables">Receives the variables.</param>
    /// <param name="isRaw">Whether quotes and dollar signs have no meaning.</param>
    public static void Read(
        ComposeInput input, ComposeNode reference, Func<string, string?> outer, Dictionary<string, string> variables, bool isRaw = false)
    {
        string path = reference.AsPath();
        var interpolation = new Interpolation(input, name => outer(name) ?? variables.GetValueOrDefault(name));
        foreach (DotEnv.Entry entry in DotEnv.Parse(input.Read(path, reference.Line), quotes: isRaw ? string.Empty : "\"'"))
        {
            var line = new SourceLine(path, reference.Line.Folder, entry.Line);
            string? value = entry switch
            {
                { Problem: { } problem } => throw line.Error(problem),
                { Value: null } => outer(entry.Name),
                { Quote: '\'' } => Unescape(entry.Value, '\''),
                { Quote: '"' } => interpolation.Expand(Unescape(entry.Value, '"'), line),
                _ when isRaw => Noted(entry.Value, line),
                _ => interpolation.Expand(Noted(entry.Value.TrimStart().Split(" #")[0].TrimEnd(), line), line),
            };
            if (value is not null)
            {
                variables[entry.Name] = value;
            }
        }

        string Noted(string unquoted, SourceLine line)
        {
            input.NoteLookAlikes(line, unquoted);
            return unquoted;
        }
    }

    private static string Unescape(string text, char quote) => Escape().Replace(text, escape => (quote, escape.Value[1]) switch
    {
        (_, var letter) when letter == quote => $"{quote}",
        ('"', '0') when escape.Length > 2 => $"{(char)Convert.ToByte(escape.Value[1..], 8)}",
        ('"', 'a' or 'b' or 'f' or 'v' or 'n' or 'r' or 't' or '\\') => Regex.Unescape(escape.Value),
        ('"', '$') => "$$",
        _ => escape.Value,
    });

    [GeneratedRegex(@"\\(?:0(?!000)[0-3][0-7]{2}|.)")]
    private static partial Regex Escape();
}
